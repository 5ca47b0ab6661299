package org.hito.publication.document;

import static org.hito.publication.document.AllowedAnswers.ASSESS_ENVIRONMENT;
import static org.hito.publication.document.AllowedAnswers.CHARACTERISE_CLUSTER;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.platform.print.Block;

/**
 * The figures that say how large a cluster is: those of its study in phase II, or else the first estimates of phase I.
 *
 * @param figures the most telling ones first, each with its year
 * @param source empty if none was given
 */
record ClusterSize(List<Block.Figure> figures, String source, Approval approval) {

    /** The keys of the numbers of firms, by size. */
    static final List<String> FIRMS = List.of("firmsLarge", "firmsMedium", "firmsSmall", "firmsMicro");

    static ClusterSize of(ClusterFacts facts, DocumentText text) {
        Answers study = facts.of(CHARACTERISE_CLUSTER);
        Optional<BigDecimal> firms =
                FIRMS.stream().flatMap(it -> study.number(it).stream()).reduce(BigDecimal::add);
        List<Block.Figure> studied = dated(
                text,
                study.text("dataYear"),
                Stream.of(
                        count(text, "firms", firms),
                        count(text, "jobs", study.number("jobs")),
                        money(text, study, "yearlySales"),
                        money(text, study, "yearlyExports"),
                        study.number("gdpShare").map(it -> text.measure(it, "%", text.get("figure.gdpShare"))),
                        money(text, study, "addedValue")));
        if (!studied.isEmpty()) {
            return new ClusterSize(studied, study.text("dataSource"), study.approval());
        }
        Answers first = facts.of(ASSESS_ENVIRONMENT);
        List<Block.Figure> estimated = dated(
                text,
                first.text("figuresYear"),
                Stream.of(
                        count(text, "firms", first.number("firmCount")),
                        count(text, "jobs", first.number("jobCount")),
                        money(text, first, "yearlySales")));
        return new ClusterSize(estimated, estimated.isEmpty() ? "" : first.text("figuresSource"), first.approval());
    }

    private static Optional<Block.Figure> count(DocumentText text, String key, Optional<BigDecimal> count) {
        return count.map(it -> text.measure(it, "", text.get("figure." + key)));
    }

    private static Optional<Block.Figure> money(DocumentText text, Answers answers, String key) {
        return answers.number(key).map(it -> text.money(it, answers.currency(key), text.get("figure." + key)));
    }

    private static List<Block.Figure> dated(DocumentText text, String year, Stream<Optional<Block.Figure>> figures) {
        return figures.flatMap(Optional::stream)
                .map(it -> year.isEmpty()
                        ? it
                        : new Block.Figure(it.value(), it.unit(), text.get("figure.in", it.label(), year)))
                .toList();
    }
}
