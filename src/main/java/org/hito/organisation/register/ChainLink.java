package org.hito.organisation.register;

/** A firm's place in the cluster's value chain. */
public enum ChainLink {
    FINAL_GOODS,
    RAW_MATERIAL,
    MACHINERY,
    RELATED_SECTOR,
    DISTRIBUTION,
    COMPLEMENTARY_PRODUCT,
    INFRASTRUCTURE,
    SPECIALISED_SERVICES
}
