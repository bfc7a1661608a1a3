/**
 * These are the columns of Moodle's grading worksheets, in the words of its language packs. All languages count at
 * once, because a site may have translated only some columns. `|` separates two names.
 */
export const moodleNames = {
  /** This column has the number that Moodle gives to a submission. */
  identifier: `
    Identifier | ID | Identifiant | Identificador | Identificativo | Identificatie | Identifikatzailea | Identifikatorius |
    Identificator | Αναγνωριστικό | Идентификатор | Ідентифікатор | Identifierare | Tanımlayıcı | identyfikator |
    Número de identificação | Tanda pengenal | Mã định danh |
    标识符 | 识别符 | 识别码 | 识别号 | 编号 | 識別碼 | 식별자 | المُعرَّف | شناخت کنندہ`,
  grade: `
    Grade | Bewertung | Note | Calificación | Qualificació | Cualificación | Kalifikazioa | Valutazione | Cijfer | Įvertinimas |
    Avaliação | Nota | Notă | Βαθμός | Оценка | Оцінка | Betyg | Not | Ocena | Điểm | Nilai | 成绩 | 分数 | 成績 | 評点 | 성적 |
    الدرجة | العلامة | درجة | درجہ`,
  maximum: `
    Maximum grade | Bestwertung | Note maximale | Calificación máxima | Qualificació màxima | Cualificación máxima |
    Gehieneko kalifikazioa | Gehienezko kalifikazioa | Valutazione massima | Maximaal cijfer | Didžiausias įvertinimas |
    Nota máxima | Notă maximă | Μέγιστος Βαθμός | Максимальная оценка | Максимальна оцінка | Maxbetyg | Maximalt betyg |
    Enyüksek not | En yüksek not | Maksymalna ocena | Nilai maksimum | Điểm tối đa |
    最高成绩 | 最高分 | 最高分数 | 最高成績 | 最大評点 | 최대 성적 |
    أعلى تقدير | أقصى علامة | زیادہ سے زیادہ گریڈ`,
  /** This column replaces the maximum where grades are words. */
  scale: `
    Scale | Skala | Barème | Escala | Eskala | Scala | Schaal | Skalė | Scală | Κλίμακα | Шкала | Ölçek | Thang điểm |
    量表 | 量尺 | 評価尺度 | 척도 |
    المقياس | اسکیل`,
  changeable: `
    Grade can be changed | Bewertung kann geändert werden | La note peut être modifiée | La calificación puede ser cambiada |
    La calificación puede cambiarse | Es pot canviar la qualificació | A cualificación pode ser cambiada |
    A cualificación pode seren cambiada | Kalifikazioa alda daiteke | La valutazione può essere cambiata |
    Het cijfer kan gewijzigd worden | Įvertinimas gali būti pakeistas | A nota pode ser alterada | Nota pode ser alterada |
    Nota poate fi schimbată | Ο βαθμός μπορεί να αλλάξει | Оценка может быть изменена | Оцінка може бути змінена |
    Betyg kan ändras | Not değiştirilebilir | Ocena może być zmieniona | Ocena se lahko spremeni | Nilai bisa diubah |
    允许更改成绩 | 成绩可以更改 | 可以更改成绩 | 分数可以更改 | 分數可以被更改 | 評点変更可 | يمكن تغيير الدرجة | يمكن تغيير العلامة |
    گریڈ تبدیل کیا جا سکتا ہے`,
  comment: 'Feedback comments | Feedback als Kommentar | Feedback par commentaires | 反馈评论',
  no: `
    No | Nein | Non | Nee | Ez | Ne | Não | Nu | Όχι | Нет | Ні | Nej | Nei | Hayır | Nie | Không | Tidak | 否 | 아니오 | لا | نہیں`
} as const
