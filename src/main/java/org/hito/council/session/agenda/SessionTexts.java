package org.hito.council.session.agenda;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.council.item.TitleTemplates;
import org.hito.council.session.SessionRemark;
import org.hito.identity.AccountMail;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * The texts that Hito generates for a session's invitation and agenda. They are stored in Spanish and shown in any language;
 * user-typed parts are not translated.
 */
@Component
public class SessionTexts implements TitleTemplates {

    private static final Locale OF_RECORD = Locale.forLanguageTag("es");
    private static final String ANY_OTHER = "council.agenda.any-other";
    private static final String NOTICE = "council.session.notice";
    private static final String NOTICE_HERE = "council.session.notice-here";

    /** Sentences appended to the description of how a session was convened; the first argument is the previous text. */
    private static final List<String> ADDED = List.of("council.session.short-notice", "council.session.moved-notice");

    private final MessageSource texts;
    private final ObjectProvider<AccountMail> mail;

    /** @param mail resolved lazily, because mails are built from these texts */
    SessionTexts(MessageSource texts, ObjectProvider<AccountMail> mail) {
        this.texts = texts;
        this.mail = mail;
    }

    /** The title of the final agenda item, "any other business". */
    public String anyOther() {
        return message(ANY_OTHER, OF_RECORD);
    }

    public String textOfAnyOther() {
        return message(ANY_OTHER + ".text", OF_RECORD);
    }

    /** The default description of how a body is convened. It names no mail, because none has been delivered yet. */
    public String notice() {
        return message(NOTICE_HERE, OF_RECORD);
    }

    public boolean byMail() {
        return mail.getObject().enabled();
    }

    public String lateNotice(String notice, String grounds) {
        return message(ADDED.get(0), OF_RECORD, notice, grounds);
    }

    /** The text of a statement as it was typed, or the note of a corrected attendance in this language. */
    public String remark(SessionRemark remark, Function<UUID, String> names, Locale language) {
        UUID member = remark.member();
        return remark.correction() == null || member == null
                ? remark.text()
                : message(
                        "council.attendance.corrected.note",
                        language,
                        names.apply(member),
                        remark.text(),
                        message("AttendanceChoice." + remark.correction(), language));
    }

    public String movedNotice(String notice, String planned) {
        return message(ADDED.get(1), OF_RECORD, notice, planned);
    }

    /** How a session was convened, for minutes in that language. */
    public String notice(String kept, Locale language) {
        for (String key : ADDED) {
            Matcher added = Pattern.compile(
                            "\\Q" + message(key, OF_RECORD, "\\E(.*?)\\Q", "\\E(.*)\\Q") + "\\E", Pattern.DOTALL)
                    .matcher(kept);
            if (added.matches()) {
                return message(key, language, notice(added.group(1), language), added.group(2));
            }
        }
        return Stream.of(NOTICE, NOTICE_HERE)
                .filter(it -> kept.equals(message(it, OF_RECORD)))
                .findFirst()
                .map(it -> message(it, language))
                .orElse(kept);
    }

    @Override
    public List<String> prefixes(Locale language) {
        return List.of(message(ANY_OTHER, language), message(ANY_OTHER + ".text", language));
    }

    private String message(String key, Locale language, Object... arguments) {
        return Objects.requireNonNull(texts.getMessage(key, arguments, language));
    }
}
