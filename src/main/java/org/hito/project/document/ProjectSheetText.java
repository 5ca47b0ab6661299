package org.hito.project.document;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.hito.council.item.TitleTemplates;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.BudgetPart.Purpose;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Writes the title and summary (about ten lines) with which a project is submitted to a body. The text is frozen in the
 * submitter's language.
 */
@Component
public class ProjectSheetText implements TitleTemplates {

    private final GateFindings findings;
    private final Contributions contributions;
    private final ProjectTexts projectTexts;

    ProjectSheetText(GateFindings findings, Contributions contributions, ProjectTexts projectTexts) {
        this.findings = findings;
        this.contributions = contributions;
        this.projectTexts = projectTexts;
    }

    public String title(Project project) {
        return projectTexts.title(project.gate(), project.name(), LocaleContextHolder.getLocale());
    }

    @Override
    public List<String> prefixes(Locale language) {
        return Stream.of(Gate.values())
                .map(gate -> projectTexts.title(gate, "", language))
                .toList();
    }

    @Override
    public List<String> nameTemplates(Locale language) {
        return List.of(projectTexts.sheetName("{0}", "{1}", language));
    }

    @Override
    public List<String> lines(Locale language) {
        return projectTexts.lines(
                language, "project.item.bottleneck", "project.item.money", "project.item.contribution");
    }

    public String sheetName(ProjectSheetDraft draft) {
        return projectTexts.sheetName(draft.project().reference(), draft.number(), LocaleContextHolder.getLocale());
    }

    public String of(Project project) {
        List<String> lines = new ArrayList<>();
        lines.add(project.idea().summary());
        lines.add(projectTexts.text("project.item.bottleneck", project.idea().bottleneck()));
        lines.add(projectTexts.text(
                "project.item.money",
                project.budget().total(),
                project.budget().released(),
                project.budget().next(Purpose.EXECUTION).map(BudgetPart::amount).orElse(BigDecimal.ZERO)));
        for (Contribution it : contributions.ofProject(project.id())) {
            lines.add("• "
                    + projectTexts.text(
                            "project.item.contribution", it.contributor(), it.pledged(), it.purpose(), it.currency()));
        }
        lines.add(findings.forSubmission(project));
        return String.join("\n", lines);
    }
}
