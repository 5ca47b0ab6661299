package org.hito.results.comparison;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.EnrolmentStatus;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.platform.community.CommunityCalendar;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.FirmValue;
import org.hito.results.measurement.FirmValues;
import org.springframework.stereotype.Component;

/**
 * Compares an initiative's participating firms with other firms measured on the same indicators. The user must be able to
 * see the initiative. A firm that had left by the end of the year is in neither group.
 */
@Component
public class CompareFirms {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    private final Indicators indicators;
    private final FirmValues values;
    private final Enrolments enrolments;
    private final CommunityCalendar calendar;

    CompareFirms(Indicators indicators, FirmValues values, Enrolments enrolments, CommunityCalendar calendar) {
        this.indicators = indicators;
        this.values = values;
        this.enrolments = enrolments;
        this.calendar = calendar;
    }

    /** Returns the years that have per-firm values, newest first. */
    public List<Integer> years(UUID initiative) {
        return indicators.of(initiative).isEmpty() ? List.of() : values.years(initiative);
    }

    /** Returns a comparison for each indicator that has per-firm values in the year. */
    public List<ComparedFirms> of(UUID initiative, int year) {
        List<Indicator> known = indicators.of(initiative);
        Map<UUID, List<FirmValue>> measured = values.last(initiative, first(year), last(year)).stream()
                .collect(Collectors.groupingBy(FirmValue::indicator));
        Map<String, BigDecimal> before = new HashMap<>();
        values.last(initiative, first(year - 1), last(year - 1)).forEach(it -> before.put(key(it), it.value()));
        List<Enrolment> all = enrolments.of(initiative);
        LocalDate end = last(year);
        Set<UUID> tookPart = firms(all, it -> joined(it, end) && !hadLeft(it, end));
        Set<UUID> left = firms(all, it -> joined(it, end) && hadLeft(it, end));
        return known.stream()
                .filter(it -> measured.containsKey(it.id()))
                .map(it -> {
                    List<FirmValue> found = measured.getOrDefault(it.id(), List.of());
                    FirmGroup inside = group(found, before, firm -> tookPart.contains(firm));
                    FirmGroup outside = group(found, before, firm -> !tookPart.contains(firm) && !left.contains(firm));
                    return new ComparedFirms(it, inside, outside, tookPart.size() - inside.firms());
                })
                .toList();
    }

    private static FirmGroup group(List<FirmValue> found, Map<String, BigDecimal> before, Predicate<UUID> belongs) {
        Collection<FirmValue> group =
                found.stream().filter(it -> belongs.test(it.organisation())).toList();
        return FirmGroup.of(
                group.stream().map(FirmValue::value).toList(),
                group.stream()
                        .filter(it ->
                                before.getOrDefault(key(it), BigDecimal.ZERO).signum() > 0)
                        .map(it -> change(Objects.requireNonNull(before.get(key(it))), it.value()))
                        .toList());
    }

    private static BigDecimal change(BigDecimal before, BigDecimal now) {
        return now.subtract(before).multiply(HUNDRED).divide(before, 1, RoundingMode.HALF_UP);
    }

    private static Set<UUID> firms(List<Enrolment> all, Predicate<Enrolment> which) {
        return all.stream().filter(which).map(Enrolment::organisation).collect(Collectors.toSet());
    }

    private boolean joined(Enrolment it, LocalDate day) {
        boolean left = it.status() == EnrolmentStatus.LEFT;
        Instant since = left || it.decidedAt() == null ? it.requestedAt() : it.decidedAt();
        return (left || it.takesPart()) && !calendar.dayOf(since).isAfter(day);
    }

    /**
     * Whether the firm had left by that day. Firms removed automatically when the initiative ended count as participants
     * until its last day.
     */
    private boolean hadLeft(Enrolment it, LocalDate day) {
        return it.status() == EnrolmentStatus.LEFT
                && it.decidedBy() != null
                && it.decidedAt() != null
                && !calendar.dayOf(it.decidedAt()).isAfter(day);
    }

    private static String key(FirmValue it) {
        return it.indicator() + "/" + it.organisation();
    }

    private static LocalDate first(int year) {
        return LocalDate.of(year, Month.JANUARY, 1);
    }

    private static LocalDate last(int year) {
        return LocalDate.of(year, Month.DECEMBER, 31);
    }
}
