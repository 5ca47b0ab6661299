package org.hito.spreadsheet.value;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.form.typed.TypedText;

/** Extracts email addresses from cells such as {@code Ana <ana@example.org>}, {@code mailto:ana@example.org} and {@code a ::: b}. */
public final class MailCell {

    private static final Pattern SEPARATOR = Pattern.compile(":::|[;,|\\n]| / ");

    private MailCell() {}

    /** The addresses in their order. They are not validated: other text is returned too, so that the caller can reject it. */
    public static List<String> addresses(String text) {
        List<String> addresses = new ArrayList<>();
        Matcher separator = SEPARATOR.matcher(text);
        int start = 0;
        // A separator counts only between two addresses, not in "Roa, Ana <ana@example.org>" or "ana@example,org".
        int at = text.indexOf('@');
        while (at >= 0 && separator.find(at)) {
            at = text.indexOf('@', separator.end());
            if (at >= 0) {
                addresses.add(text.substring(start, separator.start()));
                start = separator.end();
            }
        }
        addresses.add(text.substring(start));
        return addresses.stream()
                .map(it -> TypedText.MAIL.read(it).strip())
                .filter(it -> !it.isEmpty())
                .distinct()
                .toList();
    }
}
