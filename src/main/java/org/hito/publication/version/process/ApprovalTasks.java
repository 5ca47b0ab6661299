package org.hito.publication.version.process;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.community.WorkingDays;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PageVersions;
import org.hito.publication.version.PublicPageApprovers;
import org.hito.publication.version.SubmitPublicPage;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Defines the audience and due date of the task that approves a public page, and links the task to the preview. The deadline
 * is Hito's own choice.
 */
@Component
class ApprovalTasks implements TaskScopes, TaskAside {

    private static final int TO_READ = 5;

    private final PageVersions pageVersions;
    private final PublicPageApprovers publicPageApprovers;
    private final WorkingDays days;
    private final MessageSource messages;
    private final Clock clock;

    ApprovalTasks(
            PageVersions pageVersions,
            PublicPageApprovers publicPageApprovers,
            WorkingDays days,
            MessageSource messages,
            Clock clock) {
        this.pageVersions = pageVersions;
        this.publicPageApprovers = publicPageApprovers;
        this.days = days;
        this.messages = messages;
        this.clock = clock;
    }

    @Override
    public Set<String> processes() {
        return Set.of(SubmitPublicPage.PROCESS);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        return new TaskScope(
                version(businessKey).initiative(), null, days.endOfWorkingDay(TO_READ, clock.instant()), Map.of());
    }

    @Override
    public List<String> audienceOverride(String process, String businessKey, String element) {
        return publicPageApprovers.of(version(businessKey));
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        if (!task.process().equals(SubmitPublicPage.PROCESS)) {
            return List.of();
        }
        PageVersion it = version(task.businessKey());
        String path = "/initiatives/" + it.initiative() + "/publications/" + it.number();
        return List.of(new Section(
                text("publication.aside"),
                true,
                List.of(new Line(text("publication.aside.read"), text("publication.aside.note"), path))));
    }

    private PageVersion version(String businessKey) {
        return pageVersions.ofTask(UUID.fromString(businessKey));
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
