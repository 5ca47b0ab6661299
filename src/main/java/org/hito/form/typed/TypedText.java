package org.hito.form.typed;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.hito.form.activity.ActivityClass;
import org.hito.form.activity.ActivityClasses;
import org.hito.platform.TaxId;

/**
 * What a line of text holds, where people write the same thing in many ways ({@code properties.holds}). What is typed on a page is
 * read to one spelling; what cannot be read stays as it was typed, for the pattern of the field to refuse.
 */
public enum TypedText {
    TAX_ID {
        @Override
        public String read(String typed) {
            return TaxId.read(typed).map(TaxId.Typed::written).orElse(typed);
        }
    },
    /** The same of a firm in the register, which the page finds by part of its name too. */
    FIRM_TAX_ID {
        @Override
        public String read(String typed) {
            return TAX_ID.read(typed);
        }
    },
    PHONE {
        @Override
        public String read(String typed) {
            return seen(typed)
                    .replaceFirst("(?i)^tel[.:]*", "")
                    .replaceAll("\\p{Pd}", "-")
                    .replaceAll("[./]", " ")
                    .replaceAll(" +", " ")
                    .strip();
        }
    },
    MAIL {
        @Override
        public String read(String typed) {
            return seen(typed)
                    .strip()
                    .replaceFirst("^[^<>]*<([^<>]*)>[.,;]*$", "$1")
                    .replaceFirst("(?i)^(?:mailto|smtp):([^?]*).*", "$1")
                    .replaceFirst("(?<![.,;])[.,;]++$", "");
        }
    },
    /** An hour of the day as people say it, kept in 24 hours. */
    HOUR {
        @Override
        public String read(String typed) {
            return TypedHour.read(seen(typed)).orElse(typed);
        }
    },
    /** A class of economic activity; whoever types what it is called gets its code. */
    ACTIVITY {
        @Override
        public String read(String typed) {
            String text = seen(typed).strip().replaceFirst("(?i)^" + LIST + " *", "");
            if (text.length() > LONGEST_ACTIVITY) {
                return typed;
            }
            if (CODE.matcher(text).matches()) {
                // a code that is none is refused by the pattern of the field, as words are
                return ActivityClasses.of(text).map(ActivityClass::code).orElse(LIST + " " + text);
            }
            return ActivityClasses.meant(text).map(ActivityClass::code).orElse(typed);
        }

        @Override
        public String shown(String kept) {
            return ActivityClasses.of(kept).map(ActivityClass::toString).orElse(kept);
        }
    };

    private static final String LIST = "CIIU";
    private static final int LONGEST_ACTIVITY = 500;
    private static final Pattern CODE = Pattern.compile("[0-9]{4}");

    public static final String PROPERTY = "holds";

    public abstract String read(String typed);

    /** What is kept, as people read it. */
    public String shown(String kept) {
        return kept;
    }

    /** What a field says that it holds. */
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

    /** Every kind of space as a plain one, and nothing that a mail program or a web page hides in between. */
    private static String seen(String typed) {
        return typed.replaceAll("[\\p{Z}\\s]", " ").replaceAll("\\p{C}", "");
    }
}
