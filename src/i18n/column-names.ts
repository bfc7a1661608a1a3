/**
 * These are the names of columns in lists of students, in all languages at once, as learning platforms, registrars and
 * spreadsheets write them. Moodle's names come from its language packs. `|` separates two names.
 */
export const columnNames = {
  /** A school gives these numbers to its students. */
  number: `
    SIS User ID | Student ID | Student Number | Student No | Student Nr | Student # | Students ID | SID | Org Defined ID |
    Learner ID | University ID | Campus ID | Banner ID | EMPLID | Empl ID | Matriculation Number | Matriculation No |
    Matric Number | Matric No | Registration Number | Registration No | Reg No | Enrollment Number | Enrolment Number |
    Enrollment No | Roll Number | Roll No | Index Number | Candidate Number | Roster Identifier | External ID |
    Matrikelnummer | Matrikelnr | Matrikel | Matr.-Nr. | Matr. Nummer | Mat.-Nr. | MNr | Studierendennummer |
    Numéro étudiant | Numéro d'étudiant | N° étudiant | No étudiant | Num étudiant | Code étudiant | Matricule | INE |
    Matrícula | Número de matrícula | Nº de matrícula | Número de estudiante | Número de alumno | Número de aluno | Expediente |
    Nº de aluno | Número mecanográfico | RA | Matricola | Numero di matricola | Numero matricola |
    Studentnummer | Studentnr | Studienummer | Opiskelijanumero | Numer albumu | Nr albumu | Numer indeksu | Nr indeksu |
    Osobní číslo | Číslo studenta | Öğrenci no | Öğrenci numarası | Номер студенческого билета | Номер зачётной книжки |
    Зачётная книжка | Студенческий билет | NIM | NPM | Nomor induk mahasiswa | MSSV | Mã sinh viên | Mã số sinh viên |
    学号 | 學號 | 学生编号 | 学生证号 | 学籍番号 | 学生番号 | 학번`,
  /** Moodle calls this field `idnumber`. */
  idNumber: `
    ID number | ID-Nummer | Numéro d'identification | Número de ID | Numero de identificacion | Codice identificativo |
    Número ID | Número de identificação | Número de identificação (ID) | Código de identificação | Nummer (ID) |
    ID nummer | ID zenbakia | ID numeris | Număr ID | Αναγνωριστικός αριθμός | Αριθμός ταυτότητας |
    Индивидуальный номер | Індивідуальний номер | ID numarası | IDナンバ | IDナンバー | id 번호 | 身份号码 | ID号 |
    رقم المُعرَّف | رقم بطاقة التعريف | آئی ڈی نمبر | Mã số ID | Nomor ID`,
  /**
   * In GitHub Classroom, this column names the student. In a worksheet of Moodle, the column has Moodle's own number.
   */
  identifier: `Identifier`,
  username: `
    Username | User name | User | Login | Login name | Login ID | SIS Login ID | User ID | NetID | Net ID | UID | Account |
    GitHub Username | Anmeldename | Benutzername | Kennung | Benutzerkennung | Nom d'utilisateur | Identifiant de connexion |
    Nombre de usuario | Usuario | Nome utente | Nome de utilizador | Identificação de usuário | Nome de usuário | Nome de usuario |
    Nom d'usuari | Gebruikersnaam | Erabiltzaile-izena | Naudotojo vardas | Nume de utilizator | Όνομα χρήστη | Логин |
    Имя пользователя | Ім'я входу | Användarnamn | Brukernavn | Brugernavn | Käyttäjätunnus | Kullanıcı adı |
    Nazwa użytkownika | Uživatelské jméno | 用户名 | 帐号 | 账号 | 帳號 | ユーザ名 | ユーザー名 | 사용자 아이디 |
    اسم المستخدم | صارف نام | یوزر نام | Kí danh | Nama pengguna`,
  email: `
    Email | E-mail | Mail | Email address | Email addresses | E-mail address | Student email | Email (Student) | University email |
    School email | E-Mail-Adresse | Mailadresse | Adresse de courriel | Courriel | Adresse e-mail | Adresse électronique | Mél |
    Dirección de correo | Correo | Correo electrónico | Dirección email | Indirizzo email | Posta elettronica | Indirizzo e-mail |
    Endereço de e-mail | Endereço de email | Enderezo de correo | Adreça electrònica | E-mailadres | Helbide elektronikoa |
    E-posta helbidea | El. pašto adresas | Adresa de e-mail | Διεύθυνση ηλε.ταχυδρομείου |
    Διεύθυνση ηλεκτρονικού ταχυδρομείου | Адрес электронной почты | Электронная почта | Почта | Електронна пошта |
    E-postadress | E-post | E-postadresse | Sähköposti | Sähköpostiosoite | E-posta | E-posta adresi | Adres e-mail |
    邮箱 | 电子邮箱 | 邮箱地址 | 邮件地址 | 电子邮件 | 电子邮件地址 | Email地址 | 電子郵件 | 電子郵件信箱 | メールアドレス |
    メール | 이메일 | 이메일 주소 | عنوان البريد الإلكتروني | البريد الإلكتروني | ای میل اڈریس | پتہ برقی خط |
    Thư điện tử | Alamat surel`,
  /** This column has the number or the name of the student. */
  student: `
    Student | Students | Learner | Participant | Étudiant | Étudiante | Étudiant(e) | Estudiante | Alumno | Alumno/a | Aluno | Aluna |
    Studente | Studierende | Studierende/r | Studierender | Teilnehmer | Teilnehmer/in | Deelnemer | Студент | 学生 | 学员 | 學生`,
  /** This column may have a platform's own number, or the number of the line. */
  id: `ID | Canvas ID | Student UID | Kenn-Nr. | 编号`,
  fullName: `
    Full name | Student name | Display name | User full name | Name of student | First and last name | Last name, First name | First name, Last name |
    Surname, First name | Name, Vorname | Nachname, Vorname | Vorname Nachname | Nom, Prénom |
    Vollständiger Name | Nom complet | Nom et prénom | Nom complet de l'utilisateur | Nombre completo | Nombre y apellidos |
    Apellidos y nombre | Nombre completo del usuario | Nome completo | Nome e cognome | Cognome e nome | Nome completo do utilizador |
    Volledige naam | Izen osoa | Visas naudotojo vardas | Nume complet | Πλήρες όνομα | Полное имя | Полное имя пользователя | ФИО |
    Ф.И.О. | Фамилия Имя Отчество | Повне ім'я користувача | Fullständigt namn | Hela namnet | Fullt navn | Fulde navn | Tam adı |
    Adı Soyadı | Ad Soyad | Pełna nazwa | Imię i nazwisko | Nazwisko i imię | Jméno a příjmení | Příjmení a jméno |
    姓名 | 学生姓名 | 全名 | 用户全名 | 學生姓名 | 完整名稱 | 用戶全名 | 氏名 | フルネーム | 성명 | 전체 이름 |
    الاسم كاملا | الاسم الكامل | پورا نام | Tên đầy đủ | Họ và tên | Nama lengkap`,
  firstName: `
    First name | Given name | Given names | Forename | Preferred name | Vorname | Vornamen | Rufname | Prénom | Prénoms | Voornaam |
    Vardas | Prenume | Μικρό/Βαπτιστικό όνομα | Имя | Ім'я | Förnamn | Fornavn | Etunimi | Adı | Ad | Imię | Jméno | 名 | 名字 |
    الاسم الأول | پہلا نام | Tên đệm và tên | Tên | Nama depan`,
  lastName: `
    Last name | Surname | Family name | Nachname | Familienname | Zuname | Nom de famille | Apellido | Apellidos | Apellido(s) |
    Cognome | Apelido | Apelidos | Apelido(s) | Sobrenome | Cognoms | Achternaam | Abizena | Abizena(k) | Abizenak | Deitura |
    Pavardė | Nume de familie | Επίθετο | Επώνυμο | Фамилия | Прізвище | Efternamn | Etternavn | Efternavn | Sukunimi | Soyadı |
    Soyad | Nazwisko | Příjmení | 姓 | 姓氏 | 성 | الاسم الأخير | نام کا آخری حصہ | کنیت | دوسرا نام | Họ | Nama akhir | Nama belakang`,
  /** This column has the whole name, or the part of the name that has no column of its own. */
  name: `Name | Names | Nom | Nombre | Nome | Naam | Izena | Όνομα | Nume | Namn | Navn | Nimi | 이름 | Nama`,
  seed: `Seed | 种子`,
  sshKey: `SSH key | SSH public key | Public key | Public SSH key | SSH 公钥 | 公钥`,
  role: `
    Role | Roles | Rolle | Rollen | Rôle | Rôles | Rol | Ruolo | Ruoli | Papel | Função | Roll | Roller | Роль | Роли |
    Rola | Rol(es) | 角色 | 身份 | ロール | 역할 | الدور`,
  /** This column has the status of the enrolment. Some platforms write the role there. */
  status: `
    Status | Reg Status | Registration Status | Enrollment Status | Enrolment Status | Enrollment State | Student Status | State |
    Teilnahmestatus | Statut | Estado | Estat | Trạng thái |
    Stato | Situação | Статус | Durum | 状态 | 选课状态 | 学籍状态 | 狀態 | 状態 | 상태`
} as const

/** These words begin the line with the sum, below a list. */
export const totalWords =
  'Total | Totals | Sum | Grand total | Average | Mean | Median | Count | Number of students | Students enrolled | Enrolled | Insgesamt | Summe | Gesamt | Anzahl | Durchschnitt | Somme | Moyenne | Suma | Promedio | Media | Somma | Totale | Totaal | Soma | Média | Итого | Всего | Среднее | Summa | Toplam | Ortalama | Razem | Celkem | 共 | 共计 | 总人数 | 合计 | 总计 | 小计 | 平均 | 总数 | 人数 | 合計 | 합계'

/** The names of teachers' roles contain these words. A role that also matches `studentRoles` is a student's role. */
export const staffRoles =
  /teach|instructor|professor|lecturer|tutor|assistant|\bTA\b|manager|administra(?:tor|teur|dor)|designer|observer|reader|trainer|dozent|lehr|betreuer|enseignant|formateur|gestionnaire|profesor|docente|gestor|formador|insegnante|docent|leraar|преподавател|ассистент|учитель|lärare|lærer|opettaja|öğretmen|eğitmen|nauczyciel|prowadz|教师|助教|管理员|老师|教師|講師|교사|조교/iu
export const studentRoles =
  /student|learner|teilnehm|étudiant|estudiante|alumn|aluno|studente|participant|deelnemer|студент|öğrenci|学生|學生|학생/iu

/** A status with one of these words means that the person does not take the course, or has left the course. */
export const leftStatuses =
  /\bdrop|withdr|wait.?list|cancel|unenrol|not enrol|de-?regist|inactive|suspended|abgemeldet|warteliste|storniert|exmatrik|abandon|désinscri|\bbaja\b|retirad|ritirat|trancad|отчисл|退课|退选|已退|休学|退学|退選/iu

/** Moodle adds these words to the status of a late upload, as in "Submitted for grading - 2 hours late". */
export const lateStatuses =
  /\b(?:late|tard|laat|atrasado)\b|später|zu spät|verspätet|retard|sonrası|muộn|срок выполнения закончился|之后|迟/iu

/** These parts of a status also name a time: a missing upload is overdue, or the student has an extension. */
export const otherTimedStatuses =
  /overdue|extensi[oó]n|überfällig|verlänger|devoir est en retard|prolonga|продлено|quá hạn|gia hạn/iu
