package org.hito.organisation.register;

/** The type of an organisation, such as a firm, a public body or an academic institution. */
public enum ActorKind {
    FIRM(KindGroup.FIRMS),
    PUBLIC_NATIONAL(KindGroup.PUBLIC),
    PUBLIC_REGIONAL(KindGroup.PUBLIC),
    PUBLIC_LOCAL(KindGroup.PUBLIC),
    ACADEMIA(KindGroup.ACADEMIA),
    SUPPORT_PRIVATE(KindGroup.SUPPORT),
    SUPPORT_MIXED(KindGroup.SUPPORT),
    MEDIA(KindGroup.MEDIA),
    FINANCE(KindGroup.FINANCE);

    private final KindGroup group;

    ActorKind(KindGroup group) {
        this.group = group;
    }

    public KindGroup group() {
        return group;
    }
}
