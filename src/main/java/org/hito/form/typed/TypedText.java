package org.hito.form.typed;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.hito.platform.colombia.ActivityClass;
import org.hito.platform.colombia.ActivityClasses;
import org.hito.platform.colombia.PhoneNumbers;
import org.hito.platform.colombia.TaxId;

/**
 * The kinds of text that people write in many ways, such as tax ids and phone numbers ({@code properties.holds}). Input from
 * a page is normalised to one spelling. Input that cannot be parsed stays as typed, so that the field's pattern rejects it.
 */
public enum TypedText {
    TAX_ID {
        @Override
        public String read(String typed) {
            return TaxId.read(typed).map(TaxId.Typed::written).orElse(typed);
        }
    },
    /** The tax id of a registered firm, which the page can also find by part of its name. */
    FIRM_TAX_ID {
        @Override
        public String read(String typed) {
            return TAX_ID.read(typed);
        }
    },
    PHONE {
        @Override
        public String read(String typed) {
            return PhoneNumbers.withBothLines(withoutInvisible(typed))
                    .replaceFirst("(?i)^" + PHONE_LABEL, "")
                    .replaceAll("(?i)(?<=\\d)(?: [yoó] |[ .,;/-])*+" + PHONE_LABEL + " *", " - ")
                    .replaceAll("\\p{Pd}", "-")
                    .replaceAll(
                            "(?i)[,;]? *\\(?\\b(?:extensi[oó]n|ext|anexo|x)[.:]? *(?=\\d)|(?<=\\d)(?:ext|x)[.:]? *(?=\\d)",
                            " ext ")
                    .replaceAll("(?i)(?<=\\d) *(?:[,;]| [yoó] ) *(?=[+(\\d])", " - ")
                    .replaceAll("(?<=\\d{4}| ext \\d{1,3}) */ *|(?<= ext \\d{1,6}) +(?=[+(]|\\d[\\d ]{6})", " - ")
                    .replaceAll("[./]", " ")
                    .replaceFirst("( ext \\d+)\\)", "$1")
                    .replace(" ext ", " ext. ")
                    .replaceAll(" +", " ")
                    .strip();
        }
    },
    MAIL {
        @Override
        public String read(String typed) {
            return withoutInvisible(typed)
                    .strip()
                    .replaceFirst("^[^<>]*<([^<>]*)>[.,;]*$", "$1")
                    .replaceFirst("(?i)^(?:mailto|smtp):([^?]*).*", "$1")
                    .replaceFirst("(?<![.,;])[.,;]++$", "");
        }
    },
    /** A time of day, stored in 24-hour format. */
    HOUR {
        @Override
        public String read(String typed) {
            return TimeOfDayParser.read(withoutInvisible(typed)).orElse(typed);
        }
    },
    /** A class of economic activity. A typed name is converted to its code. */
    ACTIVITY {
        @Override
        public String read(String typed) {
            String text = withoutInvisible(typed).strip().replaceFirst("(?i)^" + LIST + " *", "");
            if (text.length() > LONGEST_ACTIVITY) {
                return typed;
            }
            if (CODE.matcher(text).matches()) {
                return text;
            }
            return ActivityClasses.resolve(text).map(ActivityClass::code).orElse(typed);
        }

        @Override
        public String shown(String kept) {
            return ActivityClasses.of(kept).map(ActivityClass::toString).orElse(kept);
        }
    };

    private static final String PHONE_LABEL = "(?:tel(?:[eé]fono)?|cel(?:ular)?|pbx)[.:]*";
    private static final String LIST = "CIIU";
    private static final int LONGEST_ACTIVITY = 500;
    private static final Pattern CODE = Pattern.compile("[0-9]{4}");

    public static final String PROPERTY = "holds";

    public abstract String read(String typed);

    /** Formats a stored value for display. */
    public String shown(String kept) {
        return kept;
    }

    /** Returns the kind of text that a field's properties declare. */
    public static Optional<TypedText> of(Map<String, String> properties) {
        return named(properties.getOrDefault(PROPERTY, ""));
    }

    /** @param name as forms write it: {@code tax-id} */
    public static Optional<TypedText> named(String name) {
        for (TypedText it : values()) {
            if (it.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(name)) {
                return Optional.of(it);
            }
        }
        return Optional.empty();
    }

    /** Replaces every kind of space with a plain one, and removes invisible characters copied from mails or web pages. */
    private static String withoutInvisible(String typed) {
        return typed.replaceAll("[\\p{Z}\\s]", " ").replaceAll("\\p{C}", "");
    }
}
