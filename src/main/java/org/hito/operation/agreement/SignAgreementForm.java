package org.hito.operation.agreement;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The form that records an organisation's signature on paper of an initiative's members' agreement. */
record SignAgreementForm(
        UUID organisation,
        String signer,
        LocalDate signedOn,
        @Nullable List<String> evidence) {}
