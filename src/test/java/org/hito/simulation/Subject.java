package org.hito.simulation;

import java.util.Map;
import java.util.Objects;

/**
 * What a variable in a route stands for, and where its candidates are listed.
 *
 * @param list a GET route, which may name other subjects, or the name of the subject that contains the candidates
 * @param items the JSON pointer of the candidates
 * @param id the JSON pointer of a candidate's id
 * @param resource the path of its own resource and page, or an empty text
 */
record Subject(String list, String items, String id, String resource) {

    private static final String OF_INITIATIVE = "/initiatives/{initiative}";

    private static final Map<String, Subject> ALL = Map.ofEntries(
            listed("initiative", "/initiatives", OF_INITIATIVE),
            listed("project", "/projects", "/projects/{project}"),
            listed("contribution", "/contributions", "/contributions/{contribution}"),
            listed("application", "/contributions?status=APPLIED", "/contributions/{application}"),
            listed("movement", "/movements", ""),
            listed("round", "/rounds", "/rounds/{round}"),
            listed("session", "/sessions", "/sessions/{session}"),
            listed("minutes", "/minutes", "/minutes/{minutes}"),
            listed("condition", "/conditions?pending=true", "/conditions/{condition}"),
            listed("opinion", "/opinions?initiative={initiative}", "/opinions/{opinion}"),
            listed("decision", "/decisions", ""),
            listed("body", "/bodies", "/bodies/{body}"),
            listed("actor", "/actors", "/actors/{actor}"),
            listed("charge", "/charges", "/charges/{charge}"),
            listed("service", "/services", "/services/{service}"),
            listed("person", "/people", ""),
            listed("release", "/model-releases", "/model-releases/{release}"),
            listed("request", OF_INITIATIVE + "/requests", "/requests/{request}"),
            listed("revision", OF_INITIATIVE + "/strategy-revisions", OF_INITIATIVE + "/strategy-revisions/{revision}"),
            listed("claimed", OF_INITIATIVE + "/claimed-tasks", ""),
            listed("group", OF_INITIATIVE + "/groups", ""),
            listed("indicator", OF_INITIATIVE + "/indicators", "/indicators/{indicator}"),
            listed("enrolment", OF_INITIATIVE + "/enrolments", ""),
            listed("need", OF_INITIATIVE + "/needs", "/needs/{need}"),
            listed("encounter", OF_INITIATIVE + "/encounters", "/encounters/{encounter}"),
            listed("network", OF_INITIATIVE + "/networks", "/networks/{network}"),
            listed("todo", OF_INITIATIVE + "/todos", "/todos/{todo}"),
            listed("inquiry", OF_INITIATIVE + "/needs/questions", ""),
            listed("commitment", OF_INITIATIVE + "/commitments", ""),
            within("backing", OF_INITIATIVE + "/continuity", "/items", "/backing/id"),
            within("colleague", OF_INITIATIVE + "/team", "/items", "/person"),
            within("publication", OF_INITIATIVE + "/publications", "/items", "/number"),
            within("founding", OF_INITIATIVE + "/founding", "/things", "/thing"),
            within("year", OF_INITIATIVE + "/years", "/items", "/year"),
            within("section", OF_INITIATIVE + "/dossier", "/dossiers/0/sections", "/form"),
            within("review", OF_INITIATIVE + "/dossier", "/dossiers/0/sections", "/task"),
            within("question", "/rounds/{round}/questions", "", "/id"),
            within("agenda", "/bodies/{body}/agendas", "", "/id"),
            within("passage", "/minutes/{minutes}/draft", "/points", "/number"),
            within("action", "year", "/actions", "/id"),
            within("change", "contribution", "/changes", "/id"),
            within("seat", "body", "/seats", "/seat"),
            within("voter", "round", "/roll", "/seat"),
            within("claim", "voter", "/claims", "/id"),
            within("point", "session", "/agenda", "/number"));

    static Subject named(String name) {
        return Objects.requireNonNull(ALL.get(name), name);
    }

    static boolean isHiddenFromAuditor(String name) {
        return name.equals("agenda") || name.equals("passage");
    }

    static boolean exists(String name) {
        return ALL.containsKey(name);
    }

    private static Map.Entry<String, Subject> listed(String name, String list, String resource) {
        return Map.entry(name, new Subject(list, "/items", "/id", resource));
    }

    private static Map.Entry<String, Subject> within(String name, String list, String items, String id) {
        return Map.entry(name, new Subject(list, items, id, ""));
    }
}
