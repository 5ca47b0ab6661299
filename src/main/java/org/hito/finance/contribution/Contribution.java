package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.ledger.Spendings;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * Cash or goods that an organisation has pledged to an initiative or project, with the sums received and directly
 * spent. {@link PledgeTerms} describes its terms. {@link ContributionBalances} adds its share of a project's expenses.
 *
 * @param project null if it is for the initiative itself
 * @param amount as it was pledged, including any part that was written off
 * @param firstDue the due date before it was first rescheduled, or null
 * @param pledgedOn the date of the pledge; null if its form, or the version that stored it, had no such field
 * @param day that date, or else the day on which the pledge was recorded
 * @param received less what was refunded
 * @param additional the part of its receipts that was transferred on top of the pledge
 * @param spent its direct expenses
 * @param ended whether its project or its initiative has ended, so that nothing more is expected
 * @param toldBy the form in which it was entered
 * @param application null unless it is or was an application
 * @param decisionDue the day on which its funder decides; null unless it is an open or a refused application
 * @param settledOn the day on which its remaining cash was returned or handed over at its initiative's closure, or null
 */
public record Contribution(
        UUID id,
        UUID initiative,
        @Nullable UUID project,
        UUID organisation,
        String contributor,
        @Nullable ActorKind contributorKind,
        ContributionSource source,
        @Nullable InKind inKind,
        @Nullable InKindMeasure measure,
        BigDecimal amount,
        String currency,
        boolean signed,
        @Nullable LocalDate due,
        @Nullable LocalDate firstDue,
        @Nullable LocalDate from,
        @Nullable LocalDate until,
        @Nullable LocalDate pledgedOn,
        LocalDate day,
        String purpose,
        List<String> evidence,
        BigDecimal received,
        BigDecimal refunded,
        BigDecimal additional,
        BigDecimal spent,
        BigDecimal writtenOff,
        ContributionStatus status,
        boolean withdrawn,
        boolean annulled,
        boolean ended,
        String toldBy,
        Instant promisedAt,
        @Nullable Application application,
        @Nullable LocalDate decisionDue,
        @Nullable LocalDate settledOn) {

    public enum Application {
        OPEN,
        AWARDED,
        REFUSED
    }

    /** The name under which pledges are corrected and annulled. */
    public static final String TYPE = "contribution";

    public Contribution {
        amount = NormalisedNumbers.number(amount);
        received = NormalisedNumbers.number(received);
        refunded = NormalisedNumbers.number(refunded);
        additional = NormalisedNumbers.number(additional);
        spent = NormalisedNumbers.number(spent);
        writtenOff = NormalisedNumbers.number(writtenOff);
    }

    public boolean cash() {
        return inKind == null;
    }

    /** Whether it is an open or a refused application, and so no pledge. */
    public boolean applied() {
        return decisionDue != null;
    }

    /** Whether it is an application that its funder has awarded or refused. */
    boolean decided() {
        return application != null && application != Application.OPEN;
    }

    /** What counts as pledged: without write-offs and what an ended project never got, but with any excess that was received. */
    public BigDecimal pledged() {
        return project != null && ended
                ? fulfilled()
                : NormalisedNumbers.number(fulfilled().add(unreceived()));
    }

    /** What was received in payment of the pledge, before refunds. */
    public BigDecimal fulfilled() {
        return NormalisedNumbers.number(received.add(refunded).subtract(additional));
    }

    public boolean hasReceipts() {
        return received.add(refunded).signum() > 0;
    }

    /** The part that was neither received nor written off, whether or not it is still expected. */
    public BigDecimal unreceived() {
        return applied()
                ? BigDecimal.ZERO
                : NormalisedNumbers.number(
                        amount.subtract(writtenOff).subtract(fulfilled()).max(BigDecimal.ZERO));
    }

    /** The part that is still expected. */
    public BigDecimal outstanding() {
        return ended || withdrawn || annulled ? BigDecimal.ZERO : unreceived();
    }

    /** The limit of further direct expenses. The balance can be lower, because of shared expenses. */
    public BigDecimal unspent() {
        return received.subtract(spent);
    }

    /** Whether it is cash in pesos for a project. Gates limit its expenses, and it pays a share of the project's other expenses. */
    public boolean inProjectBudget() {
        return project != null && cash() && currency.equals(Spendings.CURRENCY);
    }

    /** Whether it is a project's cash in another currency, whose expenses state their value in pesos. */
    public boolean takesPesoValue() {
        return project != null && cash() && !inProjectBudget();
    }

    /** Whether it meets the rule that a project needs a contribution from a firm. */
    public boolean ofFirm() {
        return contributorKind == ActorKind.FIRM
                && !withdrawn
                && !annulled
                && received.add(unreceived()).signum() > 0;
    }

    /** The date whose year the pledge belongs to. */
    public LocalDate expectedOn() {
        return due == null ? day : due;
    }

    /** Only a pledge accepts the commands that move money or change what is outstanding. */
    Permission standing(Permission team) {
        return active(team).unless(applied(), () -> new StateConflict("problem.contribution-applied"));
    }

    /** A withdrawn or annulled contribution accepts no command. */
    Permission active(Permission team) {
        return team.unless(annulled, () -> new StateConflict("problem.record-annulled"))
                .unless(withdrawn, () -> new StateConflict("problem.contribution-withdrawn"));
    }

    /** The refusal to turn it into an application, because it has receipts or write-offs. */
    StateConflict noApplication() {
        return new StateConflict("problem.contribution-no-application", contributor, purpose);
    }

    public boolean open() {
        return status == ContributionStatus.PROMISED || status == ContributionStatus.SIGNED;
    }

    public boolean late(LocalDate today) {
        return open() && !ended && due != null && due.isBefore(today);
    }

    public String page() {
        return "/contributions/" + id;
    }
}
