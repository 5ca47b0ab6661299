package org.hito.operation.agreement;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/**
 * A signature of one agreement version on behalf of an organisation.
 *
 * @param signer the signer's display name
 * @param onPaper whether the team recorded it, with any {@code evidence}; otherwise it was signed with an account
 * @param person who recorded or signed it
 */
record Signature(
        UUID id,
        UUID initiative,
        int version,
        UUID organisation,
        String signer,
        LocalDate signedOn,
        boolean onPaper,
        List<String> evidence,
        UUID person,
        Instant at) {}
