package org.hito.platform.openapi;

import io.swagger.v3.oas.models.tags.Tag;
import org.springframework.util.ClassUtils;

/** The tags of the OpenAPI document, in the order in which it lists them. */
public enum ApiSubject {
    ACCOUNTS("Accounts", "People, invitations, passwords and sign-in."),
    TOKENS("Tokens", "API tokens and service accounts."),
    TASKS("Tasks and forms", "Process tasks, their forms and drafts, the inbox, to-dos and comments."),
    INITIATIVES("Initiatives", "Registration, milestones, dossiers and directors of cluster initiatives."),
    PORTFOLIO("Portfolio", "Status, history, reports, search and the calendar."),
    DOCUMENTS("Documents", "Files that are attached to forms."),
    COUNCILS("Councils", "Councils and advisory bodies, with their seats and voting rules."),
    SESSIONS("Sessions and minutes", "Agendas, attendance, meeting packs and minutes."),
    VOTES("Votes and decisions", "Voting rounds, ballots, recusals, opinions, decisions and their conditions."),
    OPERATION("Operation", "Agreements, yearly plans, actions and communications of running initiatives."),
    REQUESTS("Requests", "Runs of the chamber's own processes, such as the approval of a sponsorship."),
    PROJECTS("Projects", "Projects, their expenses and working groups."),
    FUNDING("Funding", "Contributions, receipts and the expenses paid from them."),
    RESULTS("Indicators", "Indicators, baselines, targets, measurements and evaluation."),
    ASSESSMENTS("Assessments", "Questionnaires of labels and funders, answered from the records."),
    ORGANISATIONS("Organisations", "The register of organisations (actors), their contacts and enrolments."),
    FIRMS("Firms", "Needs, services, charges, business encounters and networks of firms."),
    PUBLICATION("Publication", "Public pages of initiatives, and other communities."),
    CORRECTIONS("Corrections", "Correcting and annulling records that were entered by mistake."),
    AUDIT("Audit", "The audit log, its verification, proofs and findings."),
    MODELS("Models", "Process models, their releases and the migration of initiatives."),
    NOTIFICATIONS("Notifications", "Mail preferences and the mail queue."),
    ADMINISTRATION("Administration", "Settings, backups, incidents, retention and erasure."),
    TABLES("Tables", "Flat tables for Excel, Power BI and other reporting tools."),
    EVENTS("Events and webhooks", "The event feed and its delivery to other systems."),
    EXTERNAL_TASKS("External tasks", "Process steps that another system performs."),
    OTHER("Other", "Operations that belong to no other subject.");

    private final String title;
    private final String description;

    ApiSubject(String title, String description) {
        this.title = title;
        this.description = description;
    }

    /** Finds the nearest {@link ApiTag}: on the class, on its package or on a parent package. */
    static ApiSubject of(Class<?> handler) {
        ApiTag tag = handler.getAnnotation(ApiTag.class);
        ClassLoader loader = handler.getClassLoader();
        String name = handler.getPackageName();
        while (tag == null && !name.isEmpty()) {
            String info = name + ".package-info";
            if (ClassUtils.isPresent(info, loader)) {
                tag = ClassUtils.resolveClassName(info, loader).getAnnotation(ApiTag.class);
            }
            name = ClassUtils.getPackageName(name);
        }
        return tag == null ? OTHER : tag.value();
    }

    Tag tag() {
        return new Tag().name(title).description(description);
    }
}
