package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.Target;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.form.FieldError;
import org.hito.form.typed.AmountParser;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.Amounts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;

/** Writes off some or all of what an organisation has pledged but not yet given, so that it is no longer expected. */
@Order(5)
@CommandRoute(
        name = "write-off-contribution",
        summary = "Write off some or all of the outstanding part of a pledge, with reasons",
        page = "/contributions/{id}/write-off",
        may = "write-off",
        errors = CommandRoute.Errors.ALL,
        notice = "funding.written-off")
@Irreversible("confirm.write-off-pledge")
class WriteOffPledge implements InputCommand<Contribution, WriteOffPledge.PledgeWriteOff, Contribution> {

    /** @param amount all that is outstanding, if it is absent */
    public record PledgeWriteOff(
            @Nullable BigDecimal amount, @Nullable String grounds) {}

    private static final String AMOUNT = "amount";
    private static final int DECIMALS = 2;

    private final PledgeEdits edits;
    private final ClosedYearGuard closedYearGuard;
    private final CommunityCalendar calendar;
    private final TeamAccess team;
    private final MessageSource messages;
    private final Amounts amounts;

    WriteOffPledge(
            PledgeEdits edits,
            ClosedYearGuard closedYearGuard,
            CommunityCalendar calendar,
            TeamAccess team,
            MessageSource messages,
            Amounts amounts) {
        this.edits = edits;
        this.closedYearGuard = closedYearGuard;
        this.calendar = calendar;
        this.team = team;
        this.messages = messages;
        this.amounts = amounts;
    }

    @Override
    public Permission permission(Contribution contribution) {
        return contribution.standing(team.permission(contribution.initiative()));
    }

    @Override
    public Permission precondition(Contribution contribution) {
        return PledgeEdits.outstanding(contribution)
                .and(closedYearGuard.permission(contribution.initiative(), contribution.expectedOn()));
    }

    @Override
    public Contribution execute(Contribution contribution, PledgeWriteOff input, InputCheck check) {
        BigDecimal outstanding = contribution.outstanding();
        BigDecimal amount = Objects.requireNonNullElse(input.amount(), outstanding);
        boolean fits = amount.signum() > 0
                && amount.compareTo(outstanding) <= 0
                && amount.stripTrailingZeros().scale() <= DECIMALS;
        if (!fits && outstanding.signum() > 0) {
            check.add(new FieldError(
                    AMOUNT,
                    amount.compareTo(outstanding) > 0 ? "max" : "min",
                    Map.of("kind", "write-off", "limit", outstanding, "currency", contribution.currency())));
        }
        String grounds = check.grounds(input.grounds());
        check.validate();
        closedYearGuard.announce(contribution.initiative(), grounds, contribution.expectedOn(), calendar.today());
        return edits.record(contribution, PledgeChange.Kind.WRITTEN_OFF, amount, grounds);
    }

    /** The page takes an amount as people type it. One that cannot be read is reported like zero. */
    @Override
    public PledgeWriteOff fromPage(Target target) {
        String typed = Objects.toString(target.parameter(AMOUNT), "");
        BigDecimal amount =
                typed.isBlank() ? null : AmountParser.read(typed, DECIMALS, "").orElse(BigDecimal.ZERO);
        return new PledgeWriteOff(amount, target.parameter("grounds"));
    }

    @Override
    public List<String> consequences(Contribution contribution, Target target) {
        BigDecimal amount = Objects.requireNonNullElse(fromPage(target).amount(), contribution.outstanding());
        Object[] values = {
            amounts.of(amount, contribution.currency()), amounts.of(contribution.outstanding(), contribution.currency())
        };
        return List.of(messages.getMessage("confirm.write-off-pledge.amount", values, LocaleContextHolder.getLocale()));
    }
}
