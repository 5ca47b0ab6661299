package org.hito.platform;

import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares phone numbers however they are written. */
public final class PhoneNumbers {

    /** The length of a Colombian number without its country code. */
    public static final int NATIONAL_DIGITS = 10;

    private static final Pattern NUMBER = Pattern.compile("[+( ]*+(\\d[ ().-]*+){7,30}");

    private PhoneNumbers() {}

    /** "+57 (604) 123-4567" gives "6041234567". Empty if the text is not a phone number. */
    public static Optional<String> digits(@Nullable String text) {
        return Optional.ofNullable(text)
                .filter(NUMBER.asMatchPredicate())
                .map(it -> it.replaceAll("\\D", ""))
                .map(it -> it.substring(Math.max(0, it.length() - NATIONAL_DIGITS)));
    }

    /** Null for a text that is more than a number, such as one with an extension. */
    public static @Nullable String link(@Nullable String phone) {
        String number = phone == null ? "" : phone.replaceAll("[ ().-]", "");
        return number.matches("[+]?[0-9]+") ? "tel:" + number : null;
    }
}
