package org.hito.register;

import org.hito.workflow.teamwork.TeamworkCorrections;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Declares how to-dos and comments are corrected and annulled. The beans are here because this module depends on the
 * teamwork module.
 */
@Configuration(proxyBeanMethods = false)
class TeamworkRegisters {

    @Bean
    RowCorrections todoRegister(Registers registers, TeamworkCorrections teamwork) {
        return registers
                .corrections("todo")
                .titledBy("it.title")
                .shownOn("/todos/{it.id}")
                .listedOn("/initiatives/{it.initiative}/todos")
                .writableBy(row -> teamwork.todoPermission(row.id()))
                .correctableBy(row -> teamwork.todoCorrection(row.id()))
                .form("edit-todo", "title", "assignee", "due", "details")
                .prefilledBy(row -> teamwork.todoOptions(row.initiative()))
                .afterChange(row -> teamwork.todoChanged(row.id(), row.id("assignee")));
    }

    @Bean
    RowCorrections commentRegister(Registers registers, TeamworkCorrections teamwork) {
        return registers
                .corrections("comment")
                .titledBy("it.text")
                .shownOn("/comments/{it.subject_kind}/{it.subject}")
                .listedOn("/initiatives/{it.initiative}/comments")
                .writableBy(row -> teamwork.commentAnnulment(row.initiative(), row.id("author")))
                .correctableBy(row -> teamwork.commentCorrection(row.id("author")))
                .form("edit-comment", "text")
                .correctedWithoutGrounds()
                .afterChange(row -> teamwork.commentChanged(row.text("subject_kind"), row.id("subject")));
    }
}
