package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.OutputStream;
import org.hito.assurance.proof.Proofs.Proof;
import org.hito.audit.AccessAuditWriter;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletResponse;

/** Checks that a proof (a ZIP file that auditors verify offline) is sent completely or not at all. */
class ProofZipDownloadTest {

    private final ProofZipDownload proofZipDownload = new ProofZipDownload(mock(AccessAuditWriter.class));
    private final Proof proof = mock(Proof.class);
    private final MockHttpServletResponse response = new MockHttpServletResponse();

    @Test
    void nothingIsSentIfWritingTheProofFails() throws Exception {
        doAnswer(call -> {
                    call.getArgument(0, OutputStream.class).write(new byte[100_000]);
                    throw new IllegalStateException("a paper cannot be read");
                })
                .when(proof)
                .writeTo(any(), any());

        assertThatThrownBy(() -> proofZipDownload.to(response, "/audit", proof, null))
                .hasMessage("a paper cannot be read");

        assertThat(response.isCommitted()).isFalse();
        assertThat(response.getContentAsByteArray()).isEmpty();
        assertThat(response.getContentType()).isNull();
    }

    @Test
    void completeProofIsSentWithItsContentLength() throws Exception {
        when(proof.file()).thenReturn("hito.zip");
        doAnswer(call -> {
                    call.getArgument(0, OutputStream.class).write(new byte[100_000]);
                    return null;
                })
                .when(proof)
                .writeTo(any(), any());

        proofZipDownload.to(response, "/audit", proof, null);

        assertThat(response.getContentLength()).isEqualTo(100_000);
        assertThat(response.getContentAsByteArray()).hasSize(100_000);
    }
}
