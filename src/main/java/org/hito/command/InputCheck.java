package org.hito.command;

import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hito.form.FieldError;
import org.hito.form.typed.PlainText;
import org.hito.form.typed.TypedText;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;

/** Parses the fields of a command's input and collects their errors. An invalid field yields a placeholder value. */
public final class InputCheck {

    private static final String GROUNDS = "grounds";
    private static final int MAX_GROUNDS = 4_000;

    private final CommunityCalendar calendar;
    private final DateRule dates;
    private final Consumer<List<FieldError>> verdict;
    private final List<FieldError> errors = new ArrayList<>();

    InputCheck(CommunityCalendar calendar, DateRule dates, Consumer<List<FieldError>> verdict) {
        this.calendar = calendar;
        this.dates = dates;
        this.verdict = verdict;
    }

    /** The written reasons, in the required field {@code grounds}. */
    public String grounds(@Nullable String sent) {
        return text(GROUNDS, sent, MAX_GROUNDS);
    }

    public @Nullable String optionalGrounds(@Nullable String sent) {
        return isBlank(sent) ? null : grounds(sent);
    }

    /** A required text of one or more lines. */
    public String text(String field, @Nullable String sent, int maxLength) {
        return verbatim(field, sent == null ? null : PlainText.of(sent), maxLength);
    }

    /** A required text of one line, such as a name or a title. Line breaks become a space. */
    public String line(String field, @Nullable String sent, int maxLength) {
        return text(field, sent == null ? null : PlainText.withoutControls(sent, false), maxLength);
    }

    /** A required text exactly as it was sent, such as a password. */
    public String verbatim(String field, @Nullable String sent, int maxLength) {
        if (sent == null || sent.isBlank()) {
            add(FieldError.of(field, "required"));
            return "";
        }
        int length = sent.codePointCount(0, sent.length());
        if (length > maxLength) {
            add(new FieldError(field, "maxLength", Map.of("limit", maxLength, "actual", length)));
        }
        return sent;
    }

    /** A required date that is today or later. */
    public LocalDate day(String field, @Nullable String sent) {
        return notPast(field, anyDay(field, sent));
    }

    /** An optional date that is today or later. */
    public @Nullable LocalDate optionalDay(String field, @Nullable String sent) {
        LocalDate day = parseDay(field, sent);
        return day == null ? null : notPast(field, day);
    }

    /** A required date that may be in the past. */
    public LocalDate anyDay(String field, @Nullable String sent) {
        if (isBlank(sent)) {
            add(FieldError.of(field, "required"));
        }
        LocalDate day = parseDay(field, sent);
        return day == null ? calendar.today() : day;
    }

    /**
     * An optional time of day, such as "9:30" or "9.30 a. m.".
     *
     * @param example shown in the error message
     */
    public @Nullable LocalTime optionalTime(String field, @Nullable String sent, String example) {
        if (sent == null || sent.isBlank()) {
            return null;
        }
        try {
            return LocalTime.parse(TypedText.HOUR.read(sent.strip()));
        } catch (DateTimeParseException malformed) {
            add(new FieldError(field, "pattern", Map.of("example", example)));
            return null;
        }
    }

    /** A required choice among constants. */
    public <E extends Enum<E>> E choice(String field, @Nullable String sent, E[] options) {
        for (E option : options) {
            if (option.name().equals(sent)) {
                return option;
            }
        }
        add(FieldError.of(field, sent == null || sent.isEmpty() ? "required" : "option"));
        return options[0];
    }

    /** Applies a rule across these fields, if each of them is valid by itself. */
    public void between(Set<String> fields, Supplier<List<FieldError>> rule) {
        if (errors.stream().noneMatch(it -> fields.contains(it.field()))) {
            errors.addAll(rule.get());
        }
    }

    public void add(FieldError error) {
        errors.add(error);
    }

    /** Rejects the input with all errors so far, and then checks the command's precondition. */
    public void validate() {
        verdict.accept(errors);
    }

    private LocalDate notPast(String field, LocalDate day) {
        if (calendar.past(day)) {
            // replaces the weaker limit of the date rule
            errors.removeIf(it -> it.field().equals(field));
            add(FieldError.notBefore(field, calendar.today()));
        }
        return day;
    }

    private @Nullable LocalDate parseDay(String field, @Nullable String sent) {
        if (sent == null || sent.isBlank()) {
            return null;
        }
        try {
            LocalDate day = LocalDate.parse(sent.strip());
            dates.check(field, day, this::add);
            return day;
        } catch (DateTimeParseException malformed) {
            add(new FieldError(field, "type", Map.of("kind", "date")));
            return null;
        }
    }

    private static boolean isBlank(@Nullable String sent) {
        return sent == null || sent.isBlank();
    }
}
