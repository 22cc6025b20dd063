// Keeps the first answers of each student in the browser. Another tab can change them, so each access reads them again.
class AnswerStore {
  /** `onFailure` is called if the browser cannot store answers. They then stay in memory. */
  constructor(onFailure) {
    this.prefix = `raftviz-homework/${data.id}/`;
    this.onFailure = onFailure;
    this.unstored = new Map();
    this.cases = new Map();
    this.attempt(() => {
      localStorage.setItem(this.prefix, " ".repeat(10000));
      localStorage.removeItem(this.prefix);
    });
  }

  attempt(access) {
    try {
      return access();
    } catch {
      this.onFailure();
    }
  }

  keyOf(id) {
    return this.prefix + HandIn.studentKey(data.handIn, id);
  }

  read(key) {
    if (this.unstored.has(key)) return this.unstored.get(key);
    try {
      const student = JSON.parse(localStorage.getItem(key));
      for (const [former, current] of Object.entries(data.handIn.formerKeys)) {
        if (former in student.answers) student.answers[current] ??= student.answers[former];
      }
      return typeof student.name === "string" && typeof student.id === "string" && student.answers ? student : null;
    } catch {
      return null;
    }
  }

  /** Return whether the browser has stored the student. */
  write(student) {
    const key = this.keyOf(student.id);
    this.unstored.set(key, student);
    return this.attempt(() => {
      localStorage.setItem(key, JSON.stringify(student));
      return this.unstored.delete(key);
    });
  }

  /** Return the `name`, the `id` and the `answers` of a student, or null. */
  student(id) {
    return this.read(this.keyOf(id));
  }

  get students() {
    const keys = new Set([...(this.attempt(() => Object.keys(localStorage)) ?? []), ...this.unstored.keys()]);
    const students = [...keys].filter((key) => key.startsWith(this.prefix)).map((key) => this.read(key));
    return students.filter(Boolean).sort((a, b) => a.name.localeCompare(b.name));
  }

  /** Return whether this browser has answered under another name or id than this student's. */
  hasOtherName(id) {
    const isOther = (student) => student.wasRenamed || this.keyOf(student.id) !== this.keyOf(id);
    return this.students.some((student) => isOther(student) && Object.keys(student.answers).length > 0);
  }

  /** Give a student another name and id. The answers stay. */
  rename(student, name, id) {
    const key = this.keyOf(student.id);
    const spelling = (text) => HandIn.studentKey(data.handIn, text);
    const isOther = key !== this.keyOf(id) || spelling(name) !== spelling(student.name);
    const wasRenamed = student.wasRenamed || (isOther && Object.keys(student.answers).length > 0);
    const isStored = this.write({ ...student, name, id, wasRenamed });
    if (key === this.keyOf(id)) return;
    this.unstored.delete(key);
    this.cases.clear(); // The next student with the old id must not get these accusations.
    if (isStored) localStorage.removeItem(key);
  }

  /** Return a student's work on a case. After a reload, only the first accusation is left of it. */
  caseProgress(student, key) {
    const [name, first] = [`${this.keyOf(student.id)}/${key}`, student.answers[key]];
    if (!this.cases.get(name)?.tries.length) this.cases.set(name, { tries: first === undefined ? [] : [first] });
    return this.cases.get(name);
  }

  /** Store an answer, unless the question already has one. */
  answer(student, key, value) {
    student.wasRenamed ||= this.student(student.id)?.wasRenamed;
    student.answers = { [key]: value, ...student.answers, ...this.student(student.id)?.answers };
    this.write(student);
  }
}
