package org.hito.assurance.finding.web;

import java.util.ArrayList;
import java.util.List;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Findings;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Shows links next to a finding's tasks: to the finding's page and, for auditors, to the audit entry that it concerns. */
@Component
class FindingAside implements TaskAside {

    private final Findings findings;
    private final People people;
    private final MessageSource texts;

    FindingAside(Findings findings, People people, MessageSource texts) {
        this.findings = findings;
        this.people = people;
        this.texts = texts;
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        if (!task.process().equals("audit-finding")) {
            return List.of();
        }
        Finding finding = findings.ofTask(task.businessKey());
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(finding.title(), null, "/findings/" + finding.id()));
        // the owner may not have access to every stream; the finding's page shows as much of the entry as they may read
        if (finding.entry() != null && people.current().has(Role.AUDITOR)) {
            lines.add(new Line(message("finding.entry"), null, finding.entryPath()));
        }
        return List.of(new Section(message("finding.number", finding.number()), true, lines));
    }

    private String message(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
