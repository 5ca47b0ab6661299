package org.hito.operation.agreement;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A signature on paper. */
record SignAgreementForm(UUID organisation, String signer, LocalDate signedOn, @Nullable List<String> evidence) {}
