package org.hito.dashboard;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.advisory.Consultations;
import org.hito.council.body.Bodies;
import org.hito.council.condition.ConditionList;
import org.hito.council.session.Session;
import org.hito.council.session.SessionOfTask;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.task.TaskSubjects;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Declares the beans that say which condition, firm, consultation or session a task is about, so that tasks with the same
 * name can be told apart in the task list.
 */
@Configuration(proxyBeanMethods = false)
class TaskSubjectConfiguration {

    @Bean
    TaskSubjects conditionsOfTasks(ConditionList conditions) {
        return TaskSubjects.batched("condition-follow-up", conditions::texts);
    }

    @Bean
    TaskSubjects questionsOfTasks(Consultations consultations) {
        return TaskSubjects.batched("advisory-opinion", consultations::titles);
    }

    @Bean
    TaskSubjects firmsOfTasks(Enrolments enrolments) {
        return TaskSubjects.batched("firm-enrolment", enrolments::firms);
    }

    @Bean
    TaskSubjects sessionsOfTasks(SessionOfTask sessions, Bodies bodies, DateFormatter dateFormatter) {
        return TaskSubjects.batched("council-session", ids -> {
            List<Session> all = sessions.all(ids);
            Map<UUID, String> names =
                    bodies.names(all.stream().map(Session::body).collect(toSet()));
            return all.stream()
                    .collect(
                            toMap(Session::id, it -> names.get(it.body()) + ", " + dateFormatter.moment(it.planned())));
        });
    }
}
