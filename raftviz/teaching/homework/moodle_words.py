"""The words in Moodle's exports, from ``moodle.php`` and ``assign.php`` of its language packs."""

from typing import NamedTuple

COLUMNS = ("number", "login", "email", "name", "first", "last", "id", "status")
"""Moodle's strings idnumber, username, email, fullname, firstname, lastname, recordid and status."""


class MoodleWords(NamedTuple):
    """The words of one language."""

    titles: str
    """The titles of the ``COLUMNS``, separated by bars."""
    participant: tuple[str, ...]
    """The strings hiddenuser and participant."""
    late: str
    """The string submittedlateshort. The braces stand for a duration."""


LANGUAGES = {
    "en": MoodleWords(
        "ID number|Username|Email address|Full name|First name|Last name|Identifier|Status",
        ("Participant",),
        "{} late",
    ),
    "fr": MoodleWords(
        "Numéro d’identification|Nom d’utilisateur|Adresse de courriel|Nom complet|Prénom|Nom de famille|Identifiant|Statut",
        ("Participant",),
        "En retard de {}",
    ),
    "ar": MoodleWords(
        "رقم المُعرَّف|اسم المستخدم|عنوان البريد الإلكتروني|ًالاسم كاملا|الاسم الأول|الاسم الأخير|المُعرَّف|الحالة",
        ("المشارك",),
        "{} متأخر",
    ),
    "ca": MoodleWords(
        "Número ID|Nom d'usuari|Adreça electrònica|Nom complet|Nom|Cognoms|Identificador|Estat",
        ("Participant",),
        "{} tard",
    ),
    "de": MoodleWords(
        "ID-Nummer|Anmeldename|E-Mail-Adresse|Vollständiger Name|Vorname|Nachname|ID|Status",
        ("Teilnehmer/in",),
        "{} zu spät",
    ),
    "el": MoodleWords(
        "Αναγνωριστικός αριθμός|Όνομα χρήστη|Διεύθυνση ηλε.ταχυδρομείου|Πλήρες όνομα|Μικρό/Βαπτιστικό όνομα|Επίθετο|Αναγνωριστικό|Κατάσταση",
        ("Συμμετέχων", "Συμμετέχοντας"),
        "{} αργά",
    ),
    "es": MoodleWords(
        "Número de ID|Nombre de usuario|Dirección de correo|Nombre completo|Nombre|Apellido(s)|Identificador|Estado",
        ("Participante",),
        "{} después",
    ),
    "eu": MoodleWords(
        "ID zenbakia|Erabiltzaile-izena|Helbide elektronikoa|Izen osoa|Izena|Abizena(k)|Identifikatzailea|Egoera",
        ("Partaidea",),
        "{} beranduago",
    ),
    "gl": MoodleWords(
        "Número ID|Nome de usuario|Enderezo de correo|Nome completo|Nome|Apelidos|Identificador|Estado",
        ("Participante",),
        "{} fora de prazo",
    ),
    "it": MoodleWords(
        "Codice identificativo|Username|Indirizzo email|Nome|Nome|Cognome|Identificativo|Stato",
        ("Partecipante",),
        "{} in ritardo",
    ),
    "ja": MoodleWords(
        "IDナンバ|ユーザ名|メールアドレス|フルネーム|名|姓|ID|ステータス",
        ("参加者",),
        "{} 遅く提出",
    ),
    "ko": MoodleWords(
        "id 번호|사용자 아이디|이메일 주소|전체 이름|이름|성|식별자|상태", ("참가자",), "{} 늦음"
    ),
    "lt": MoodleWords(
        "ID numeris|Naudotojo vardas|El. pašto adresas|Visas pavadinimas|Vardas|Pavardė|Identifikatorius|Būsena",
        ("Dalyvis",),
        "{} vėluojama",
    ),
    "nl": MoodleWords(
        "Nummer (ID)|Gebruikersnaam|E-mailadres|Volledige naam|Voornaam|Achternaam|Identificatie|Status",
        ("Deelnemer",),
        "{} laat",
    ),
    "pt": MoodleWords(
        "Número de identificação (ID)|Nome de utilizador|E-mail|Nome completo|Nome|Apelido|Identificador|Estado",
        ("Participante",),
        "'{}' atrasado",
    ),
    "ro": MoodleWords(
        "Număr ID|Nume de utilizator|Adresa de e-mail|Nume complet|Prenume|Nume de familie|Identificator|Status",
        ("Participant",),
        "{} întârziere",
    ),
    "ru": MoodleWords(
        "Индивидуальный номер|Логин|Адрес электронной почты|Полное имя|Имя|Фамилия|Идентификатор|Статус",
        ("Участник",),
        "Срок выполнения закончился {} назад",
    ),
    "sv": MoodleWords(
        "ID nummer|Användarnamn|E-postadress|Fullständigt namn|Förnamn|Efternamn|Identifierare|Status",
        ("Deltagare",),
        "{} sent",
    ),
    "tr": MoodleWords(
        "ID numarası|Kullanıcı adı|E-posta adresi|Tam adı|Adı|Soyadı|Tanımlayıcı|Durum",
        ("Katılımcı",),
        "{} sonrası",
    ),
    "uk": MoodleWords(
        "Індивідуальний номер|Ім’я входу|Електронна пошта|Повна назва|Ім'я|Прізвище|Ідентифікатор|Статус",
        ("Учасник",),
        "Здано на {} пізніше",
    ),
    "ur": MoodleWords(
        "آئی ڈی نمبر|صارف نام|ای میل اڈریس|پورا نام|پہلا نام|نام کا آخری حصہ|شناخت کنندہ|حالت",
        ("شریک",),
        "{} دیر سے",
    ),
    "zh_cn": MoodleWords("学号|用户名|电子邮件地址|全名|名|姓|标识符|状态", ("参与人",), "迟{}"),
}

PARTICIPANTS = sorted({word for words in LANGUAGES.values() for word in words.participant})
