package io.aion.sweeper.files;

/** Runs the tests of {@link TreeWalkerTest} with the portable Java file API. */
class JavaTreeTest extends TreeWalkerTest {

    @Override
    TreeWalker.Opener opener() {
        return JavaFolder::of;
    }
}
