package org.hito.finance.receivable;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Reads what firms owe and have paid for services. Only the team and auditors read single charges; councils and advisers see
 * totals.
 */
@Component
public class ChargeReader implements SubjectLoader<Charge> {

    /** The statuses of charges that are still to be paid. */
    public static final Set<ChargeStatus> OPEN = Set.of(ChargeStatus.OVERDUE, ChargeStatus.DUE);

    static final String NOT_FOUND = "problem.charge-not-found";

    /**
     * Null components do not filter.
     *
     * @param statuses empty for all
     */
    public record Filter(
            @Nullable UUID initiative, @Nullable UUID firm, Set<ChargeStatus> statuses) {}

    private final ChargeTable table;
    private final PaymentTable payments;
    private final ChargeChangeTable changes;
    private final TeamAccess access;
    private final AsOfReader asOfReader;
    private final ChargedServices chargedServices;

    ChargeReader(
            ChargeTable table,
            PaymentTable payments,
            ChargeChangeTable changes,
            TeamAccess access,
            AsOfReader asOfReader,
            ChargedServices chargedServices) {
        this.table = table;
        this.payments = payments;
        this.changes = changes;
        this.access = access;
        this.asOfReader = asOfReader;
        this.chargedServices = chargedServices;
    }

    public Charge get(UUID id) {
        return asOfReader.readExisting(chargedServices.table(), id, () -> visible(table.find(id)));
    }

    private Charge visible(Optional<Charge> found) {
        Charge charge = found.orElseThrow(() -> new NotFound(NOT_FOUND));
        if (!access.readsConfidential(charge.initiative())) {
            throw new NotFound(NOT_FOUND);
        }
        return charge;
    }

    /** Loads a charge without an access check, for the firm that was reminded of it and has no account. */
    public Charge findUnchecked(UUID id) {
        return table.find(id).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /** Returns the service name of each charge, for users who have a task about it. */
    public Map<UUID, String> services(Collection<UUID> ids) {
        return table.services(ids);
    }

    /** Returns the payments in date order. The caller has checked access to the charge. */
    public List<Payment> payments(Charge charge) {
        return payments.of(charge.id());
    }

    /** The caller has checked access to the charge. */
    public List<AnnulledPayment> annulledPayments(Charge charge) {
        return payments.annulled(charge.id());
    }

    /** Returns the changes, newest first. The caller has checked access to the charge. */
    public List<ChargeChange> changes(Charge charge) {
        return changes.of(charge.id());
    }

    /** Sorted by due date, so the longest overdue come first. */
    public PageOf<Charge> page(Filter filter, @Nullable String after, int limit) {
        return source(filter).page(after, limit);
    }

    /** The same charges for the list page. */
    public SqlSource<Charge> source(Filter filter) {
        return table.source(readableFilter(filter));
    }

    /** Returns all open charges of an initiative, without an access check. */
    List<Charge> open(UUID initiative) {
        return table.source(new ChargeTable.Filter(initiative, false, null, OPEN))
                .page(null, PageLimit.MAX)
                .items();
    }

    /** The totals of an initiative that the caller has already checked access to. */
    public List<ServiceIncome> of(UUID initiative) {
        return table.sums(new ChargeTable.Filter(initiative, false, null, Set.of()));
    }

    @Override
    public Charge find(Target target) {
        return get(target.id(NOT_FOUND));
    }

    @Override
    public Charge lock(Target target) {
        return visible(table.locked(target.id(NOT_FOUND)));
    }

    @Override
    public String page(Charge charge) {
        return "/charges/" + charge.id();
    }

    @Override
    public String title(Charge charge) {
        return charge.firm();
    }

    @Override
    public UUID initiative(Charge charge) {
        return charge.initiative();
    }

    /** Denied once the charge is paid in full. */
    static Permission unpaid(Charge charge) {
        return Permission.granted()
                .unless(charge.settled(), () -> StateConflict.harmless("problem.charge-paid", charge.firm()));
    }

    /** Denied once the charge is paid in full or written off. */
    public static Permission expected(Charge charge) {
        return unpaid(charge)
                .unless(charge.writtenOff(), () -> StateConflict.harmless("problem.charge-written-off", charge.firm()));
    }

    private static ChargeTable.Filter readableFilter(Filter filter) {
        return new ChargeTable.Filter(filter.initiative(), true, filter.firm(), filter.statuses());
    }
}
