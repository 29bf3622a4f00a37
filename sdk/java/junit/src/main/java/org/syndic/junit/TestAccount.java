package org.syndic.junit;

import java.nio.file.Path;
import org.syndic.Signer;
import org.syndic.wire.AccountId;

/** An account of a {@link TestNetwork}, with its key. */
public record TestAccount(AccountId id, Signer signer, Path keyFile) { }
