package org.hito.publication.document;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.hito.platform.print.Block;
import org.hito.project.portfolio.SharedSummary;
import org.hito.project.register.ProjectStatus;

/** The shared projects, with what remains to be financed. */
record ProjectsChapter(List<SharedSummary> projects, DocumentText text) {

    static final String KEY = "projects";

    private static final String CURRENCY = "COP";
    private static final Excerpt DESCRIPTION = new Excerpt(400);

    Chapter chapter() {
        Section section = Section.of(text, "projects.funding", Approval.UNSTATED);
        if (!projects.isEmpty()) {
            section.figures(List.of(
                            text.measure(BigDecimal.valueOf(projects.size()), "", text.get("figure.projects")),
                            total("figure.project-budget", SharedSummary::budget),
                            total("figure.to-finance", SharedSummary::toFinance)))
                    .add(table())
                    .note((need() + " " + text.get("projects.note")).strip());
        }
        return Chapter.of(KEY, section);
    }

    /** What remains to be financed, as a sentence. Empty if nothing does. */
    String need() {
        long lacking =
                projects.stream().filter(it -> it.toFinance().signum() > 0).count();
        return lacking == 0 ? "" : text.get("projects.need", pesos(sum(SharedSummary::toFinance)), lacking);
    }

    private List<Block> table() {
        return new TableBuilder<>(text, projects)
                .column("project", 42, SharedSummary::name)
                .column("state", 18, this::state)
                .numbers("budget", 20, it -> Optional.of(pesos(it.budget())))
                .numbers("to-finance", 20, it -> Optional.of(pesos(it.toFinance())))
                .explanation(it -> DESCRIPTION.of(it.description()))
                .build();
    }

    private String state(SharedSummary project) {
        return text.shared(
                project.status() == ProjectStatus.ACTIVE
                        ? "ProjectStage." + project.stage()
                        : "ProjectStatus." + project.status());
    }

    private Block.Figure total(String label, Function<SharedSummary, BigDecimal> amount) {
        return text.money(sum(amount), CURRENCY, text.get(label));
    }

    private BigDecimal sum(Function<SharedSummary, BigDecimal> amount) {
        return projects.stream().map(amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private String pesos(BigDecimal amount) {
        return text.number(amount.stripTrailingZeros());
    }
}
