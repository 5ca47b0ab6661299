package org.hito.project.register;

/** The kinds of joint project that firms undertake. */
public enum ProjectKind {
    JOINT_PRODUCT,
    TRADE,
    JOINT_PURCHASE,
    FOREIGN_TRADE,
    NEW_FIRMS,
    BUSINESS_NETWORK,
    JOINT_FAIR,
    TRANSACTIONAL_PORTAL,
    TECHNOLOGY_CENTRE,
    TRAINING,
    STUDY,
    OTHER
}
