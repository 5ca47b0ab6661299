package org.hito.initiative;

/** Why an initiative is left out of reports: it was entered by mistake (annulled), or it was only a trial. */
public enum Exclusion {
    /** It was entered by mistake. It leaves all lists and reports. */
    ANNULLED,
    /** It was only a trial. It stays in the lists, because it may have decisions and money, but it leaves the reports. */
    TRIAL;

    /** The SQL condition that a row belongs in lists. It also holds if the row's initiative is null. */
    public static String listed(String initiative) {
        return "(%s IN (SELECT id FROM initiative_view WHERE exclusion = 'ANNULLED')) IS NOT TRUE"
                .formatted(initiative);
    }

    /** The SQL condition that a row belongs in reports. It also holds if the row's initiative is null. */
    public static String reported(String initiative) {
        return "(%s IN (SELECT id FROM initiative_view WHERE exclusion IS NOT NULL)) IS NOT TRUE".formatted(initiative);
    }
}
