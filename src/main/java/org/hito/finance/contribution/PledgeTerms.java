package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * The terms of an organisation's pledge.
 *
 * @param organisation its id in the community's directory
 * @param inKind null for cash
 * @param measure null for cash
 * @param amount in the currency; for a contribution in kind, its value
 * @param told APPLIED, PROMISED, SIGNED, or RECEIVED if the form declares it as already received
 * @param due the date by which it is expected
 * @param from the first day on which it may be used
 * @param until the last day on which it may be used
 * @param purpose what it is for, or what it consists of
 * @param evidence ids of documents of the initiative
 * @param pledgedOn null for the day on which it is recorded
 * @param decisionDue the day on which the funder decides, if the contribution is only applied for
 */
public record PledgeTerms(
        UUID organisation,
        ContributionSource source,
        @Nullable InKind inKind,
        @Nullable InKindMeasure measure,
        BigDecimal amount,
        String currency,
        ContributionStatus told,
        @Nullable LocalDate due,
        @Nullable LocalDate from,
        @Nullable LocalDate until,
        String purpose,
        List<String> evidence,
        @Nullable LocalDate pledgedOn,
        @Nullable LocalDate decisionDue) {

    public PledgeTerms {
        amount = NormalisedNumbers.number(amount);
        evidence = List.copyOf(evidence);
    }

    public static PledgeTerms cash(
            UUID organisation,
            ContributionSource source,
            BigDecimal amount,
            String currency,
            @Nullable LocalDate due,
            String purpose) {
        return new PledgeTerms(
                organisation,
                source,
                null,
                null,
                amount,
                currency,
                ContributionStatus.PROMISED,
                due,
                null,
                null,
                purpose,
                List.of(),
                null,
                null);
    }

    public static PledgeTerms inKind(
            UUID organisation,
            ContributionSource source,
            InKind what,
            InKindMeasure measure,
            BigDecimal worth,
            String currency,
            @Nullable LocalDate due,
            String purpose) {
        return new PledgeTerms(
                organisation,
                source,
                what,
                measure,
                worth,
                currency,
                ContributionStatus.PROMISED,
                due,
                null,
                null,
                purpose,
                List.of(),
                null,
                null);
    }

    /** Returns a copy with the given pledge date. */
    PledgeTerms on(@Nullable LocalDate day) {
        return new PledgeTerms(
                organisation,
                source,
                inKind,
                measure,
                amount,
                currency,
                told,
                due,
                from,
                until,
                purpose,
                evidence,
                day,
                decisionDue);
    }

    /** Returns these terms as those of an application. With null they stay those of a pledge. */
    public PledgeTerms appliedFor(@Nullable LocalDate decision) {
        return decision == null
                ? this
                : new PledgeTerms(
                        organisation,
                        source,
                        inKind,
                        measure,
                        amount,
                        currency,
                        ContributionStatus.APPLIED,
                        due,
                        from,
                        until,
                        purpose,
                        evidence,
                        pledgedOn,
                        decision);
    }

    /** Returns a copy with the period in which the money may be used. */
    PledgeTerms usable(@Nullable LocalDate first, @Nullable LocalDate last) {
        return new PledgeTerms(
                organisation,
                source,
                inKind,
                measure,
                amount,
                currency,
                told,
                due,
                first,
                last,
                purpose,
                evidence,
                pledgedOn,
                decisionDue);
    }

    PledgeTerms withAmount(BigDecimal other) {
        return with(source, other);
    }

    /** Keeps what a row cannot say: the files and, for a project, the due date. */
    PledgeTerms completedFrom(Contribution stored) {
        return new PledgeTerms(
                organisation,
                source,
                inKind,
                measure,
                amount,
                currency,
                told,
                stored.project() == null ? due : stored.due(),
                from,
                until,
                purpose,
                stored.evidence(),
                pledgedOn,
                decisionDue);
    }

    PledgeTerms withSource(ContributionSource other) {
        return with(other, amount);
    }

    private PledgeTerms with(ContributionSource otherSource, BigDecimal otherAmount) {
        return new PledgeTerms(
                organisation,
                otherSource,
                inKind,
                measure,
                otherAmount,
                currency,
                told,
                due,
                from,
                until,
                purpose,
                evidence,
                pledgedOn,
                decisionDue);
    }

    /** The terms of a stored contribution. */
    static PledgeTerms of(Contribution it) {
        return new PledgeTerms(
                        it.organisation(),
                        it.source(),
                        it.inKind(),
                        it.measure(),
                        it.amount(),
                        it.currency(),
                        it.signed() ? ContributionStatus.SIGNED : ContributionStatus.PROMISED,
                        it.due(),
                        it.from(),
                        it.until(),
                        it.purpose(),
                        it.evidence(),
                        it.pledgedOn(),
                        null)
                .appliedFor(it.decisionDue());
    }

    /** Identifies the terms that a row of a phase or project form holds. It is stored, so its formula must not change. */
    String terms() {
        String all = Stream.of(organisation, source, inKind, amount, currency, signed(), due, from, until, purpose)
                .map(String::valueOf)
                .collect(Collectors.joining("|", "", applied() ? "|" + decisionDue : ""));
        return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }

    /** The keys, in the form {@code record-contribution}, of the terms in which the other promise differs. */
    List<String> differences(PledgeTerms other) {
        Map<String, Function<PledgeTerms, @Nullable Object>> terms = new LinkedHashMap<>();
        terms.put("contributor", PledgeTerms::organisation);
        terms.put("source", PledgeTerms::source);
        terms.put("inKind", it -> Arrays.asList(it.inKind, it.measure));
        terms.put("amount", PledgeTerms::amount);
        terms.put("currency", PledgeTerms::currency);
        terms.put("pledgedOn", PledgeTerms::pledgedOn);
        terms.put("due", PledgeTerms::due);
        terms.put("purpose", PledgeTerms::purpose);
        terms.put("signed", PledgeTerms::signed);
        terms.put("evidence", PledgeTerms::evidence);
        terms.put("decisionDue", PledgeTerms::decisionDue);
        terms.values().removeIf(it -> Objects.equals(it.apply(this), it.apply(other)));
        return List.copyOf(terms.keySet());
    }

    /** Whether the contributor, source, kind, currency and purpose match. The amount and dates may differ. */
    boolean corrects(Contribution it) {
        return organisation.equals(it.organisation())
                && source == it.source()
                && inKind == it.inKind()
                && currency.equals(it.currency())
                && purpose.equals(it.purpose());
    }

    /** Whether the contributor and the currency match, and both are cash or both are in kind. */
    boolean resembles(Contribution it) {
        return organisation.equals(it.organisation())
                && (inKind == null) == it.cash()
                && currency.equals(it.currency());
    }

    /** Whether all terms match, ignoring whether it was received. */
    boolean hasSameTerms(Contribution it) {
        return terms().equals(of(it).terms());
    }

    boolean signed() {
        return told == ContributionStatus.SIGNED || received();
    }

    boolean applied() {
        return decisionDue != null;
    }

    boolean received() {
        return told == ContributionStatus.RECEIVED;
    }
}
