"""Explain events and states in plain English, with their causes and effects.

``fact_index`` reads each event once and stores facts, such as “S2 moved to term 3”. ``causes`` uses
these facts to find the causes of an event. ``page_builder`` builds the explanation page of an event,
and ``navigation`` stores which pages the user visited.
"""
