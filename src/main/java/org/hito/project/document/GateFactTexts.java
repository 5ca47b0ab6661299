package org.hito.project.document;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.i18n.Amounts;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.GateFacts;
import org.hito.project.assessment.GateWarning;
import org.hito.project.money.ProjectFunding;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Puts a gate's facts and warnings into words, in the user's language. */
@Component
public class GateFactTexts {

    public record Fact(String label, String value) {}

    /** @param warning null if the records do not contradict the rating */
    public record Rating(
            String criterion,
            String rating,
            int points,
            int weight,
            @Nullable String warning) {}

    private final ProjectTexts texts;
    private final Amounts amounts;

    GateFactTexts(ProjectTexts texts, Amounts amounts) {
        this.texts = texts;
        this.amounts = amounts;
    }

    public List<Fact> facts(GateFacts facts) {
        List<Fact> lines = new ArrayList<>();
        lines.add(money("budget", facts.budget()));
        lines.add(fact("pledged", pledged(facts)));
        pesosAlone(facts).ifPresent(lines::add);
        lines.add(money("received", facts.received()));
        lines.add(money("released", facts.releasedBefore()));
        lines.add(money("spent", facts.spent()));
        if (facts.unfunded().signum() > 0) {
            lines.add(money("unfunded", facts.unfunded()));
        }
        GateFacts.DeliverableCounts counts = facts.deliverables();
        if (counts.planned() > 0) {
            lines.add(fact(
                    "deliverables",
                    texts.text(
                            "gate.fact.deliverables.value",
                            counts.done(),
                            counts.planned(),
                            counts.dropped(),
                            counts.overdue())));
        }
        facts.results().forEach(it -> lines.add(new Fact(it.indicator(), result(it))));
        return lines;
    }

    /** What the pledges in pesos cover, if there are others too. */
    Optional<Fact> pesosAlone(GateFacts facts) {
        if (facts.pledgedInOtherCurrencies().isEmpty() || facts.budget().signum() == 0) {
            return Optional.empty();
        }
        BigDecimal percent = facts.pledged().movePointRight(2).divide(facts.budget(), 0, RoundingMode.DOWN);
        return Optional.of(fact("pesos", texts.text("gate.fact.pesos.value", amounts.number(percent))));
    }

    public List<Rating> ratings(Assessment assessment, List<GateWarning> warnings) {
        return assessment.parts().stream()
                .map(part -> new Rating(
                        texts.text("project.criterion." + part.criterion()),
                        texts.text("project.rating." + part.rating()),
                        part.points(),
                        part.weight(),
                        warnings.stream()
                                .filter(it -> it.criterion().equals(part.criterion()))
                                .findFirst()
                                .map(this::warning)
                                .orElse(null)))
                .toList();
    }

    public String warning(GateWarning warning) {
        return texts.text("gate.warning." + warning);
    }

    private String pledged(GateFacts facts) {
        Stream<String> others = facts.pledgedInOtherCurrencies().stream()
                .map(it -> it.split(" "))
                .map(it -> amounts.of(new BigDecimal(it[0]), it[1]));
        return Stream.concat(Stream.of(amounts.of(facts.pledged(), ProjectFunding.CURRENCY)), others)
                .collect(Collectors.joining(" + "));
    }

    private String result(GateFacts.Result result) {
        BigDecimal measured = result.measured();
        return texts.text(
                measured == null ? "gate.fact.result.unmeasured" : "gate.fact.result",
                amounts.number(result.target()),
                amounts.number(result.baseline()),
                measured == null ? "" : amounts.number(measured));
    }

    private Fact money(String key, BigDecimal amount) {
        return fact(key, amounts.of(amount, ProjectFunding.CURRENCY));
    }

    private Fact fact(String key, String value) {
        return new Fact(texts.text("gate.fact." + key), value);
    }
}
