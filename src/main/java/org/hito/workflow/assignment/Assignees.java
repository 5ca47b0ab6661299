package org.hito.workflow.assignment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.workflow.validation.AssignmentCheck;
import org.hito.workflow.validation.ModelFault;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lists the roles, groups and people to which a BPMN model can assign a task. Callers check who may see them. */
@Component
public class Assignees {

    private final TaskGroups groups;
    private final People people;
    private final MessageSource messages;

    Assignees(TaskGroups groups, People people, MessageSource messages) {
        this.groups = groups;
        this.people = people;
        this.messages = messages;
    }

    /** The roles for a step of this process, with labels in the user's language. Empty if its steps cannot be reassigned. */
    public List<FormOption> roles(String process) {
        if (!TaskAssignment.isExtensible(process)) {
            return List.of();
        }
        return TaskAssignment.rolesIn(process).stream()
                .map(it -> new FormOption(
                        it, messages.getMessage("task-routing.role." + it, null, LocaleContextHolder.getLocale())))
                .toList();
    }

    /** Keys and names. */
    public List<FormOption> groups() {
        return groups.all().stream()
                .map(it -> new FormOption(it.key(), it.name()))
                .toList();
    }

    /** Usernames and display names. */
    public List<FormOption> people() {
        return eligible()
                .map(it -> new FormOption(it.username(), it.displayName()))
                .toList();
    }

    /** Empty if the account is unknown, closed, or belongs to a firm, an administrator or an auditor. */
    public Optional<UUID> person(String username) {
        return eligible()
                .filter(it -> it.username().equalsIgnoreCase(username))
                .map(PersonView::id)
                .findFirst();
    }

    /** The members who can do tasks. Empty for an unknown group. */
    public List<UUID> members(String key) {
        List<UUID> members = groups.find(key).map(TaskGroup::members).orElse(List.of());
        return eligible().map(PersonView::id).filter(members::contains).toList();
    }

    /** Returns a warning for each unknown or empty group and each unknown person in these files. Unreadable files are skipped. */
    public List<ModelFault> warnings(Map<String, byte[]> files) {
        return AssignmentCheck.unavailable(
                files, key -> !members(key).isEmpty(), name -> person(name).isPresent());
    }

    /** Administrators see no content, and auditors do not work on what they audit. */
    private Stream<PersonView> eligible() {
        return people.enabled().stream().filter(it -> !it.oversees());
    }
}
