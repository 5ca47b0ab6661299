package org.hito.project.register;

import java.util.List;
import org.hito.annulment.DependentRecords;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Declares how a project's name and description are corrected, and when a project that was proposed by mistake can be annulled. */
@Configuration(proxyBeanMethods = false)
class ProjectCorrections {

    @Bean
    RowCorrections projectRegister(
            Registers registers, Projects projects, ProjectAccess access, ProjectRemoval removal) {
        return registers
                .corrections("project")
                .titledBy("it.name")
                .shownOn("/projects/{it.id}")
                .listedOn("/initiatives/{it.initiative}/projects")
                .readableBy(row -> access.seesWork(projects.get(row.id())))
                .writableBy(row -> access.permissionToCorrect(projects.get(row.id())))
                .form("propose-project", "name", "summary")
                .parts(ProjectRemoval.PARTS.toArray(String[]::new))
                .keptBy(row -> requireUndecided(projects.get(row.id())))
                .announcedBy((row, columns, grounds) -> {
                    if (columns.isEmpty()) {
                        removal.prepare(row.id(), grounds);
                    }
                });
    }

    /** Gates that an imported project has passed elsewhere count too. */
    private static void requireUndecided(Project project) {
        if (project.gate() != Gate.G0 || project.status() != ProjectStatus.ACTIVE || project.recycled()) {
            throw new DependentRecords("problem.project-decided", List.of());
        }
    }
}
