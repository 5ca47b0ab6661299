package org.hito.project.register;

import java.util.List;
import org.hito.annulment.DependentRecords;
import org.hito.finance.contribution.AnnulledProjectMoney;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Declares how a project's name and description are corrected, and when a project that was proposed by mistake can be annulled. */
@Configuration(proxyBeanMethods = false)
class ProjectCorrections {

    @Bean
    RowCorrections projectRegister(
            Registers registers,
            Projects projects,
            ProjectAccess access,
            ProjectRemoval removal,
            DecidedProjects decided,
            AnnulledProjectMoney money) {
        return registers
                .corrections("project")
                .titledBy("it.name")
                .shownOn("/projects/{it.id}")
                .listedOn("/initiatives/{it.initiative}/projects")
                .readableBy(row -> access.seesWork(projects.get(row.id())))
                .writableBy(row -> access.permissionToCorrect(projects.get(row.id())))
                .form("propose-project", "name", "summary")
                .parts(ProjectRemoval.PARTS.toArray(String[]::new))
                .keptBy(row -> {
                    requireUndecided(projects.get(row.id()), decided);
                    money.requireNoPledge(row.id());
                })
                .clearing("contribution")
                .announcedBy((row, columns, grounds) -> {
                    if (columns.isEmpty()) {
                        removal.prepare(row.id(), grounds);
                    }
                });
    }

    /** Gates that an imported project has passed elsewhere count too. */
    private static void requireUndecided(Project project, DecidedProjects decided) {
        if (project.gate() != project.path().first() || !project.running() || decided.contains(project.id())) {
            throw new DependentRecords(
                    project.running() ? "problem.project-decided" : "problem.project-ended-kept", List.of());
        }
    }
}
