package org.hito.organisation.register;

/** A test firm with all the data that the eligibility rules need. */
public final class KnownFirm {

    /** The same data as JSON members for an organisation request. */
    public static final String JSON =
            "\"kind\":\"FIRM\",\"municipality\":\"Bello\",\"constituted\":true,\"chainLinks\":[\"MACHINERY\"]";

    private KnownFirm() {}

    public static OrganisationFacts named(String name) {
        return new OrganisationFacts(name, ActorKind.FIRM, ChainLink.MACHINERY, null, null, "Bello", null, null, true);
    }
}
