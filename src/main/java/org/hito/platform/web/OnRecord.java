package org.hito.platform.web;

import java.util.regex.Pattern;

/** What can be read as it stood on a day: everything that tells of one thing, and who had which access. */
public final class OnRecord {

    /** Parameter with that day, in addresses of pages and of the interface alike. */
    public static final String AT = "at";

    private static final Pattern THINGS = Pattern.compile(
            "(/api)?/(people|(actors|anchors|bodies|charges|commitments|conditions"
                    + "|contributions|decisions|encounters|enrolments|findings|groups|indicators|initiatives|minutes|needs|networks|opinions|people"
                    + "|projects|representations|rounds|service-deliveries|service-overrides|services|sessions)/[^/]+(/.*)?)");
    /** What is brought in, taken away, checked or proved as it stands now. */
    private static final Pattern OF_TODAY = Pattern.compile(
            ".*/(new(/.*)?|erasure|verification|proof(\\.zip)?)|(/api)?/(initiatives/brought-in|actors/imports"
                    + "|decisions/export|sessions/warnings)(/.*)?");

    /** Pages with a form by which something is done. */
    private static final Pattern ACTS = Pattern.compile(
            "/(?!api/).*/(new(/.*)?|answer|baseline|baseline-changes|change|correction|deliver|door|erase|erasure"
                    + "|hands|join|leave|measurements|merge|outcome|payments|plan|receipts|result|spendings|targets|write-off)"
                    + "|/encounters/[^/]+/(answers|call-off|changes|contacts|deals|invitations|meetings)"
                    + "|/networks/[^/]+/events|/sessions/[^/]+/agenda|/initiatives/[^/]+/agreement/(record|write)");

    /** Files, diagrams and forms, of which nothing changes. */
    private static final Pattern LASTING =
            Pattern.compile("(/api)?/(documents|forms|models)/.*|/(assets|public/look)/.*");

    private OnRecord() {}

    /** @param path without what follows a question mark */
    public static boolean is(String path) {
        return THINGS.matcher(path).matches() && !OF_TODAY.matcher(path).matches() && !isAct(path);
    }

    /** Whether something is done there, which nobody does on a day of the past. */
    public static boolean isAct(String path) {
        return ACTS.matcher(path).matches();
    }

    /** Whether it is the same on every day. */
    public static boolean isLasting(String path) {
        return LASTING.matcher(path).matches();
    }
}
