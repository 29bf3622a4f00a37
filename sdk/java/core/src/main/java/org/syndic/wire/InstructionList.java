package org.syndic.wire;

import java.util.List;

/** A transaction's instructions on their own, as a node plans them. */
public final class InstructionList {
    public static final Codec<List<Wire.Instruction>> CODEC = Codecs.list(64, Wire.Instruction.CODEC);

    private InstructionList() { }
}
