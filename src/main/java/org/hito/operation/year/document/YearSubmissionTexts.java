package org.hito.operation.year.document;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.TitleTemplates;
import org.hito.finance.totals.PeriodCash;
import org.hito.operation.year.budget.PlanChange;
import org.hito.platform.i18n.Amounts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Writes the summary of about ten lines that a council reads first about an annual plan or report. It is stored in the
 * submitter's language and does not change.
 */
@Component
public class YearSubmissionTexts implements TitleTemplates {

    private static final int ACTIONS = 8;
    private static final String AMENDMENT = "operation.item.title.amendment";

    private final MessageSource messages;
    private final Amounts amounts;

    YearSubmissionTexts(MessageSource messages, Amounts amounts) {
        this.messages = messages;
        this.amounts = amounts;
    }

    public String title(YearDocument.Kind kind, String initiative, int year) {
        return beginning(kind, LocaleContextHolder.getLocale()) + initiative + ", " + year;
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(
                messages,
                language,
                "operation.item.goal",
                "operation.item.more",
                "operation.item.done",
                "operation.item.outcomes",
                "operation.item.cost",
                "operation.item.money",
                "operation.item.money.projects",
                "operation.item.budget",
                "operation.item.grounds",
                "operation.item.new-goal",
                "operation.item.change.ADDED",
                "operation.item.change.COST",
                "operation.item.change.DROPPED",
                WaivedStepsNote.LINE);
    }

    @Override
    public List<String> prefixes(Locale language) {
        return Stream.concat(
                        Stream.of(YearDocument.Kind.values()).map(kind -> beginning(kind, language)),
                        Stream.of(messages.getMessage(AMENDMENT, null, language) + " "))
                .toList();
    }

    @Override
    public List<String> nameTemplates(Locale language) {
        return Stream.of(YearDocument.Kind.values())
                .map(kind -> documentTitle(kind, "{0}", language))
                .toList();
    }

    private String beginning(YearDocument.Kind kind, Locale language) {
        return messages.getMessage("operation.item.title." + kind, null, language) + " ";
    }

    public String documentTitle(YearDocument.Kind kind, int year) {
        return documentTitle(kind, String.valueOf(year), LocaleContextHolder.getLocale());
    }

    private String documentTitle(YearDocument.Kind kind, String year, Locale language) {
        return messages.getMessage("operation.item.paper." + kind, new Object[] {year}, language);
    }

    /** An imported plan may have no goal. */
    public Optional<String> goal(YearView year) {
        return Optional.ofNullable(year.goal()).map(it -> message("operation.item.goal", it));
    }

    public String plan(YearView year) {
        List<String> lines = new ArrayList<>();
        goal(year).ifPresent(lines::add);
        year.actions().stream()
                .limit(ACTIONS)
                .map(it -> "• " + message("operation.item.action", it.name(), it.owner()))
                .forEach(lines::add);
        if (year.actions().size() > ACTIONS) {
            lines.add(message("operation.item.more", year.actions().size() - ACTIONS));
        }
        if (year.currentBudget() != null && year.currentBudget().signum() > 0) {
            lines.add(message("operation.item.cost", pesos(year.currentBudget())));
        }
        return String.join("\n", lines);
    }

    public String amendmentTitle(String initiative, int year) {
        return message(AMENDMENT) + " " + initiative + ", " + year;
    }

    /** The largest changes come first. The document has all of them. */
    public String amendment(YearView plan, @Nullable String oldGoal, String grounds) {
        List<String> lines = new ArrayList<>();
        lines.add(message("operation.item.budget", pesos(plan.approvedBudget()), pesos(plan.currentBudget())));
        if (!Objects.equals(plan.goal(), oldGoal)) {
            lines.add(message("operation.item.new-goal", String.valueOf(plan.goal())));
        }
        plan.changes().stream()
                .sorted(Comparator.comparing(
                        it -> it.current().subtract(it.approved()).abs().negate()))
                .limit(ACTIONS)
                .map(it -> "• "
                        + message(
                                "operation.item.change." + it.kind(),
                                it.name(),
                                pesos(it.kind() == PlanChange.Kind.ADDED ? it.current() : it.approved()),
                                pesos(it.current())))
                .forEach(lines::add);
        if (plan.changes().size() > ACTIONS) {
            lines.add(message("operation.item.more", plan.changes().size() - ACTIONS));
        }
        lines.add(message("operation.item.grounds", grounds));
        return lines.stream().map(it -> it.replaceAll("\\s+", " ")).collect(Collectors.joining("\n"));
    }

    private String pesos(@Nullable BigDecimal amount) {
        return amounts.of(Objects.requireNonNullElse(amount, BigDecimal.ZERO), "COP");
    }

    /** Ends with the consequence of each of the council's four outcomes, because they have special meanings for a report. */
    public String report(YearView year) {
        List<String> lines = new ArrayList<>(List.of(
                String.valueOf(year.summary()),
                message("operation.item.done", year.done(), year.actions().size())));
        for (PeriodCash it : Objects.requireNonNullElse(year.money(), List.<PeriodCash>of())) {
            lines.add(message(
                    it.projects() ? "operation.item.money.projects" : "operation.item.money",
                    amounts.of(it.received(), it.currency()),
                    amounts.of(it.spent(), it.currency()),
                    amounts.of(it.closing(), it.currency())));
            if (it.unfunded().signum() > 0) {
                lines.add(message("operation.item.money.unfunded", amounts.of(it.unfunded(), it.currency())));
            }
        }
        lines.add(message("operation.item.outcomes"));
        return String.join("\n", lines);
    }

    public String message(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
