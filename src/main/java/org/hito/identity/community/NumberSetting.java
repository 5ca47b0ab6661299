package org.hito.identity.community;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.problem.BadInput;

/** A community setting whose value is a whole number. */
public abstract class NumberSetting implements CommunitySetting {

    private static final String IN_THOUSANDS = "\\d{1,3}([.,' \\u00a0]\\d{3})+";

    /** At most two decimals: three digits after the separator could also mean thousands, so they are rejected. */
    private static final Pattern IN_MILLIONS =
            Pattern.compile("(?iu)(\\d{1,9}(?:[.,]\\d{1,2})?)\\s*(mil\\s+)?mill(?:[oó]n|ones|ions?)");

    private static final int MILLION = 6;
    private static final int THOUSAND = 3;

    private final CommunityProfile profile;
    private final String name;
    private final long configured;
    private final long least;
    private final long most;

    protected NumberSetting(CommunityProfile profile, String name, long configured, long least, long most) {
        this.profile = profile;
        this.name = name;
        this.configured = configured;
        this.least = least;
        this.most = most;
    }

    /** The current value. */
    public final long number() {
        return profile.decided(name).map(Long::parseLong).orElseGet(this::standard);
    }

    /** The value until an administrator decides. */
    protected long standard() {
        return configured;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final String configured() {
        return String.valueOf(standard());
    }

    @Override
    public final List<SettingChoice> choices() {
        return List.of();
    }

    @Override
    public final Kind kind() {
        return Kind.NUMBER;
    }

    @Override
    public final Part part() {
        return Part.LIMITS;
    }

    /**
     * Accepts a number with or without thousands separators, or in millions: "500 millones", "1,5 millones", "2 mil
     * millones".
     */
    @Override
    public final String read(String typed) {
        Matcher scaled = IN_MILLIONS.matcher(typed);
        String digits = scaled.matches()
                ? new BigDecimal(scaled.group(1).replace(',', '.'))
                        .scaleByPowerOfTen(scaled.group(2) == null ? MILLION : MILLION + THOUSAND)
                        .toBigInteger()
                        .toString()
                : typed.matches(IN_THOUSANDS) ? typed.replaceAll("\\D", "") : typed;
        if (digits.matches("\\d{1,18}")) {
            long number = Long.parseLong(digits);
            if (number >= least && number <= most) {
                return String.valueOf(number);
            }
        }
        throw new BadInput("problem.setting-number", least, most);
    }
}
