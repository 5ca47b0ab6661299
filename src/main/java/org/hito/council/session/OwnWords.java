package org.hito.council.session;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.council.item.ComposedTitles;
import org.hito.identity.AccountMail;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * What the application itself writes into a call: kept in the language of the record, whoever convenes, and said in any. What people
 * typed around it stays.
 */
@Component
public class OwnWords implements ComposedTitles {

    private static final Locale OF_RECORD = Locale.forLanguageTag("es");
    private static final String ANY_OTHER = "council.agenda.any-other";
    private static final String NOTICE = "council.session.notice";
    private static final String NOTICE_HERE = "council.session.notice-here";

    /** Sentences that are added to how a session was convened; the first argument is what stood there. */
    private static final List<String> ADDED = List.of("council.session.short-notice", "council.session.moved-notice");

    private final MessageSource texts;
    private final ObjectProvider<AccountMail> mail;

    /** @param mail asked late: letters are made of these words */
    OwnWords(MessageSource texts, ObjectProvider<AccountMail> mail) {
        this.texts = texts;
        this.mail = mail;
    }

    /** With this point an agenda ends. */
    public String anyOther() {
        return say(ANY_OTHER, OF_RECORD);
    }

    public String textOfAnyOther() {
        return say(ANY_OTHER + ".text", OF_RECORD);
    }

    /** How a body is convened unless somebody says otherwise: as it really is told, which is by mail only where mail leaves. */
    public String notice() {
        return say(byMail() ? NOTICE : NOTICE_HERE, OF_RECORD);
    }

    public boolean byMail() {
        return mail.getObject().leaves();
    }

    public String lateNotice(String notice, String grounds) {
        return say(ADDED.get(0), OF_RECORD, notice, grounds);
    }

    /** The text of a statement as it was typed, or the note of a corrected attendance in this language. */
    public String remark(SessionRemark remark, Function<UUID, String> names, Locale language) {
        UUID member = remark.member();
        return remark.correction() == null || member == null
                ? remark.text()
                : say(
                        "council.attendance.corrected.note",
                        language,
                        names.apply(member),
                        remark.text(),
                        say("AttendanceChoice." + remark.correction(), language));
    }

    public String movedNotice(String notice, String planned) {
        return say(ADDED.get(1), OF_RECORD, notice, planned);
    }

    /** How a session was convened, for minutes in that language. */
    public String notice(String kept, Locale language) {
        for (String key : ADDED) {
            Matcher added = Pattern.compile(
                            "\\Q" + say(key, OF_RECORD, "\\E(.*?)\\Q", "\\E(.*)\\Q") + "\\E", Pattern.DOTALL)
                    .matcher(kept);
            if (added.matches()) {
                return say(key, language, notice(added.group(1), language), added.group(2));
            }
        }
        return Stream.of(NOTICE, NOTICE_HERE)
                .filter(it -> kept.equals(say(it, OF_RECORD)))
                .findFirst()
                .map(it -> say(it, language))
                .orElse(kept);
    }

    @Override
    public List<String> beginnings(Locale language) {
        return List.of(say(ANY_OTHER, language), say(ANY_OTHER + ".text", language));
    }

    private String say(String key, Locale language, Object... arguments) {
        return Objects.requireNonNull(texts.getMessage(key, arguments, language));
    }
}
